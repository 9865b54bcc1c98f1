// A dossier's papers: those that the citizen still has to bring, and those that have come.
import { Button } from '@mantine/core'
import { useSaveValues } from '../../base/api/queries'
import type { Move, Rec } from '../../base/api/types'
import { useNotice } from '../../base/ui/notices'
import { useWords } from '../../base/i18n'
import { procedureText } from '../../base/i18n/procedures'
import { singleClick } from '../../feature/record/NextSteps'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { awaitsPapers, fields, isOpen, momentOf, moves, movesOf, papersOf, textOf } from './dossier'
import css from './dossier.module.css'
import { useWhen } from './useWhen'
import { dotted } from '../../base/format/text'
import { dossierTexts } from './texts'

export function MissingCard({ record, take }: { record: Rec; take: ((move: Move) => void) | null }) {
  const { t, label } = useWords(dossierTexts)
  const when = useWhen()
  const notice = useNotice()
  const save = useSaveValues(record, () => notice(t('record.saved')))
  const { missing, received } = papersOf(record)
  if (missing.length === 0 || !isOpen(record)) return null
  const offered = (id: string) => movesOf(record).find((move) => move.id === id)
  const [ask, resume] = [offered(moves.askForPapers), offered(moves.papersCame)]
  // No step is offered meanwhile, so the last paper couldn't end the wait.
  const undecided = record.conflicts.includes(fields.status)
  const came = (paper: string) => {
    const left = missing.filter((other) => other !== paper)
    // The last paper ends the wait, and with it the term runs again.
    if (left.length === 0 && resume !== undefined) take?.(resume)
    else if (!save.isPending)
      save.mutate({ [fields.papers]: [...received, paper], [fields.missing]: left.length > 0 ? left : null })
  }
  const asked = awaitsPapers(record) ? momentOf(record, fields.papersAsked) : null
  const phone = textOf(record, fields.phone)
  const aside = [asked !== null && t('dossier.askedAt', { at: when(asked) }), phone && t('dossier.call', { phone })]
  return (
    <Card title={t('dossier.missing')} aside={dotted(...aside)} data-missing={missing.length}>
      <ul className={css.papers}>
        {missing.map((paper) => (
          <li key={paper}>
            {procedureText(paper)}
            {take !== null && !undecided && (
              <Button
                variant="default"
                aria-label={t('dossier.cameNamed', { paper: procedureText(paper) })}
                onClick={singleClick(() => came(paper))}
              >
                {t('dossier.came')}
              </Button>
            )}
          </li>
        ))}
      </ul>
      {ask !== undefined && take !== null && (
        <p className={css.remark}>
          {t('dossier.clockRuns')}{' '}
          <button type="button" onClick={() => take(ask)}>
            {label(ask.label)}
          </button>
        </p>
      )}
      {save.isError && <ProblemNote error={save.error} title={t('problem.notSaved')} />}
    </Card>
  )
}

export function ReceivedCard({ record }: { record: Rec }) {
  const { t } = useWords(dossierTexts)
  const { received } = papersOf(record)
  return (
    received.length > 0 && (
      <Card title={t('dossier.papers')}>
        <ul className={css.papers}>
          {received.map((paper) => (
            <li key={paper}>{procedureText(paper)}</li>
          ))}
        </ul>
      </Card>
    )
  )
}
