// What an import did or would do, with every kind of finding by row and column.
import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import type { Made } from '../../base/api/sheets'
import type { Label } from '../../base/api/types'
import { showCount } from '../../base/format/number'
import { capital, dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { saveFile } from '../../base/ui/saveFile'
import { fileName } from '../../base/format/fileName'
import { Meter } from '../../base/ui/Meter'
import css from './sheets.module.css'
import { withoutQuestions } from './useAcceptance'
import type { Import } from './useImport'
import type { ImportReport } from './calls'
import { importsTexts } from './texts'

const counts = ['created', 'changed', 'unchanged', 'repeated', 'held', 'rejected'] as const
const levels = ['held', 'left-out', 'doubtful', 'flagged', 'noted'] as const

type Props = Pick<Import, 'work' | 'overwrite'> & { notes: Label[]; questions: ReactNode; unaccepted: boolean }

export function Outcome({ work, overwrite, notes, questions, unaccepted }: Props) {
  const { t, label, language } = useWords(importsTexts)
  const made = work.data ?? null
  const dry = work.variables?.dry ?? true
  const waits = made === null && !work.isPending
  return (
    <section className={`${css.card} ${css.outcome}`}>
      <h2 aria-live="polite">
        {made === null
          ? t('sheets.result')
          : dry
            ? t('sheets.tried', { n: showCount(made.result.rows, language) })
            : t('sheets.done')}
      </h2>
      {work.isPending && <Meter progress={work.progress} stop={work.stop} />}
      {work.isError && <ProblemNote error={work.error} />}
      {waits && dry && !work.isError && <p>{t('sheets.tryHint')}</p>}
      {waits && !dry && (
        <Note tone="wait" title={t('sheets.stopped')} alert>
          {t('sheets.stoppedHint')}
        </Note>
      )}
      {dry && questions}
      {withoutQuestions(made?.result.notes ?? notes, dry ? made?.result.layout : undefined).map((note) => (
        <Note key={note.vi} tone="plain">
          {capital(label(note))}
        </Note>
      ))}
      {made !== null && <Report {...made} dry={dry} overwrite={overwrite} unaccepted={unaccepted} />}
    </section>
  )
}

function Report({
  result,
  file,
  dry,
  overwrite,
  unaccepted,
}: Made<ImportReport> & Pick<Props, 'overwrite' | 'unaccepted'> & { dry: boolean }) {
  const { t, language } = useWords(importsTexts)
  return (
    <>
      <ul className={css.counts}>
        {counts
          .filter((count) => count === 'created' || result[count] > 0)
          .map((count) => (
            <li key={count} data-count={count}>
              <b>{showCount(result[count], language)}</b> {t(count === 'held' ? 'sheets.heldRows' : `sheets.${count}`)}
            </li>
          ))}
      </ul>
      {result.changed > 0 && result.similar === undefined && <p>{t('sheets.overwrites')}</p>}
      {result.held > 0 && (
        <Note tone="wait" title={t('sheets.heldTitle')}>
          <p>{t('sheets.heldHint')}</p>
          <Button
            variant="default"
            size="compact-sm"
            mt="xs"
            disabled={unaccepted}
            onClick={({ detail }) => detail < 2 && overwrite()}
          >
            {t(dry ? 'sheets.overwriteAll' : 'sheets.overwrite', { n: showCount(result.held, language) })}
          </Button>
        </Note>
      )}
      {levels.flatMap((level) =>
        result.groups
          .filter((group) => group.level === level)
          .map((group) => <Findings key={group.kind + group.column} {...group} />),
      )}
      {result.groups.length > 0 && (
        <Button variant="default" onClick={() => saveFile(file, fileName(t('sheets.result'), 'xlsx'))}>
          {t('sheets.report')}
        </Button>
      )}
    </>
  )
}

function Findings({ level, column, count, first }: ImportReport['groups'][number]) {
  const { t, label, language } = useWords(importsTexts)
  return (
    <details className={css.findings} data-level={level} open>
      <summary>
        <b>{t(`sheets.${level}`)}</b> {column !== '' && `· ${column} `}({showCount(count, language)})
      </summary>
      {first.map(({ row, record, value, stored, reason }, i) => (
        <div key={i}>
          {reason.vi !== first[i - 1]?.reason.vi && <p>{capital(label(reason))}</p>}
          <small>{dotted(t('sheets.row', { row }), record)}</small>{' '}
          {stored === undefined ? <Converted {...value} /> : <BothValues given={value.text} stored={stored} />}
        </div>
      ))}
      {count > first.length && <small>{t('sheets.more', { n: showCount(count - first.length, language) })}</small>}
    </details>
  )
}

function BothValues({ given, stored }: { given: string; stored: string }) {
  const { t } = useWords(importsTexts)
  return (
    <dl className={css.both}>
      <dt>{t('sheets.inFile')}</dt>
      <dd>{given || t('sheets.empty')}</dd>
      <dt>{t('sheets.inRecord')}</dt>
      <dd>{stored || t('sheets.empty')}</dd>
    </dl>
  )
}

/** A value; one that was converted is shown before and after. */
export function Converted({ text, became }: { text: string; became: string }) {
  if (became === '') return text
  return (
    <>
      <small>{text} →</small> {became}
    </>
  )
}
