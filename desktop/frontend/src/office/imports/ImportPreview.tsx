// What importing a file into a register does or would do: the four tabs, and how the file is read.
import { Button } from '@mantine/core'
import type { CollectionProps } from '../../base/api/types'
import { fileName } from '../../base/format/fileName'
import { showCount } from '../../base/format/number'
import { capital, dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { findField } from '../../base/schema/fields'
import { Note } from '../../base/ui/Note'
import { saveFile } from '../../base/ui/saveFile'
import { useSuggests } from '../dossiers/suggest/switches'
import type { Choices, ImportReport, Preview } from './calls'
import { Columns } from './Columns'
import { Converted } from './Converted'
import { FileLayout } from './FileLayout'
import { type ImportRow, ImportRows, useLayoutQuestions } from './ImportRows'
import { HowItIsRead, ImportTabs } from './ImportTabs'
import css from './page.module.css'
import { SimilarRows } from './SimilarRows'
import { importsTexts } from './texts'
import { withoutQuestions } from './useAcceptance'
import type { Import } from './useImport'
import { unanswered, wordQuestions } from './wordQuestions'

type Props = CollectionProps & { steps: Import; preview: Preview; choices: Choices }
type Group = ImportReport['groups'][number]

const gravestFirst = ['held', 'left-out', 'doubtful', 'flagged'] as const

export function ImportPreview(props: Props) {
  const { t, language } = useWords(importsTexts)
  const { schema, collection, steps, preview, choices } = props
  const { made, saving, pairs } = steps
  const report = made?.result
  const questions = useQuestions(props)
  const findings = useFindings(props)
  const suggests = useSuggests('accents')
  const undecided = pairs?.rows.filter(({ decision }) => decision === '').length ?? 0
  const toCheck = gravestFirst.flatMap((level) => findings(report, level))
  const taken = (result: ImportReport['taken'][number]['result'], name: string) => {
    const rows = (report?.taken ?? [])
      .filter((one) => one.result === result)
      .map(({ row, text }) => ({ key: `${row}`, who: capital(t('sheets.row', { row })), says: text }))
    return report && <ImportRows label={name} rows={rows} total={report[result]} />
  }
  const unread = preview.columns.filter(({ field, samples }) => field === '' && samples.length > 0)
  const isKnown =
    preview.lacking.length === 0 &&
    !steps.acceptance.waits &&
    !steps.work.isError &&
    !preview.columns.some(({ by, bare }) => by === 'content' || (bare === true && suggests))
  const noted = findings(report, 'noted')
  return (
    <>
      <ImportTabs
        questions={{
          count:
            report === undefined && questions.length === 0 ? undefined : questions.length + undecided + toCheck.length,
          note: dotted(
            report !== undefined &&
              report.rejected > 0 &&
              t('sheets.rejected', { n: showCount(report.rejected, language) }),
            report !== undefined && report.held > 0 && t('sheets.heldRows', { n: showCount(report.held, language) }),
          ),
          content: (
            <>
              {(questions.length + toCheck.length > 0 || (pairs === undefined && report !== undefined)) && (
                <ImportRows
                  label={t('importing.questions')}
                  rows={[...questions, ...toCheck]}
                  empty={t('importing.noQuestions')}
                  disabled={saving}
                />
              )}
              {pairs && (
                <SimilarRows
                  collection={collection}
                  pairs={pairs}
                  decisions={steps.decisions}
                  decide={steps.decide}
                  disabled={saving}
                />
              )}
            </>
          ),
        }}
        added={{ count: report?.created, content: taken('created', t('importing.added')) }}
        changed={{ count: report?.changed, content: taken('changed', t('importing.changed')) }}
        same={{
          count: report?.unchanged,
          note: report?.repeated ? t('importing.repeated', { n: report.repeated }) : t('importing.untouched'),
          content: taken('unchanged', t('importing.same')),
        }}
        notes={<FileWide steps={steps} preview={preview} />}
      />
      <HowItIsRead known={isKnown} unread={unread}>
        <Columns {...{ schema, collection, preview, choices }} choose={steps.choose} disabled={saving} />
        <FileLayout
          oneSheet
          layout={steps.saved ? undefined : steps.layout}
          choices={choices.sheets}
          choose={(sheets, otherColumns) => steps.choose(otherColumns ? { sheets } : { ...choices, sheets })}
          disabled={saving}
        />
        {noted.length > 0 && <ImportRows label={t('sheets.noted')} rows={noted} />}
      </HowItIsRead>
      {made !== undefined && made.result.groups.length > 0 && (
        <div>
          <Button variant="default" onClick={() => saveFile(made.file, fileName(t('sheets.result'), 'xlsx'))}>
            {t('sheets.report')}
          </Button>
        </div>
      )}
    </>
  )
}

function useQuestions({ steps, preview, choices, ...register }: Props): ImportRow[] {
  const words = useWords(importsTexts)
  const { t, label } = words
  const doubts = useLayoutQuestions(steps.layout, steps.acceptance)
  if (steps.saved) return []
  const lacking = preview.lacking
    .filter((name) => !choices.values?.[name])
    .map((name) => {
      const field = findField(register.collection, name)
      return { key: `lacking ${name}`, who: field ? label(field.label) : name, says: t('sheets.noColumn') }
    })
  return [
    ...doubts,
    ...lacking,
    ...wordQuestions({ ...register, columns: preview.columns, choices, choose: steps.choose }, words),
  ]
}

/** Returns a row for each kind of finding of a level. Similar rows and unknown words have their own questions. */
function useFindings({ preview, choices }: Props) {
  const { t, label } = useWords(importsTexts)
  const isAsked = ({ kind, column, first }: Group) => {
    const words = preview.columns.flatMap((one) => (one.heading === column ? unanswered(one, choices) : []))
    return kind === 'similar' || first.every(({ value }) => words.includes(value.text))
  }
  return (report: ImportReport | undefined, level: Group['level']): ImportRow[] =>
    (report?.groups ?? [])
      .filter((group) => group.level === level && !isAsked(group))
      .map((group) => ({
        key: `${level} ${group.kind} ${group.column}`,
        who: dotted(t(`sheets.${level}`), group.column),
        says: group.first[0] && capital(label(group.first[0].reason)),
        hint: <Examples {...group} />,
      }))
}

function Examples({ first, count }: Group) {
  const { t, label, language } = useWords(importsTexts)
  const shown = (text: string) => text || t('sheets.empty')
  return (
    <>
      {first.map(({ row, record, value, stored, reason }, i) => (
        <span key={i} className={css.line}>
          {dotted(t('sheets.row', { row }), record)}
          {value.text !== '' || stored !== undefined ? ': ' : ''}
          {stored === undefined ? (
            <Converted {...value} />
          ) : (
            t('sheets.bothValues', { given: shown(value.text), stored: shown(stored) })
          )}
          {reason.vi !== first[0]?.reason.vi && ` (${label(reason)})`}
        </span>
      ))}
      {count > first.length && t('sheets.more', { n: showCount(count - first.length, language) })}
    </>
  )
}

function FileWide({ steps, preview }: Pick<Props, 'steps' | 'preview'>) {
  const { t, label, language } = useWords(importsTexts)
  const report = steps.made?.result
  const notes = withoutQuestions(report?.notes ?? preview.notes, steps.saved ? undefined : report?.layout)
  return (
    <>
      {report !== undefined && report.held > 0 && (
        <Note tone="wait">
          <div className={css.withStep}>
            {t('sheets.heldTitle')}
            <Button
              variant="default"
              size="compact-sm"
              disabled={steps.work.isPending || (!steps.saved && steps.acceptance.waits)}
              onClick={({ detail }) => detail < 2 && steps.overwrite()}
            >
              {t(steps.saved ? 'sheets.overwrite' : 'sheets.overwriteAll', { n: showCount(report.held, language) })}
            </Button>
          </div>
        </Note>
      )}
      {report !== undefined && report.changed > 0 && report.similar === undefined && (
        <p className={css.quiet}>{t('sheets.overwrites')}</p>
      )}
      {notes.map((note) => (
        <p key={note.vi} className={css.quiet}>
          {capital(label(note))}
        </p>
      ))}
    </>
  )
}
