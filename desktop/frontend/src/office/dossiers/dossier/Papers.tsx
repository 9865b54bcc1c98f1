// The papers that a citizen still has to bring, as lines of what is outstanding.
import { Button } from '@mantine/core'
import { useSaveValues } from '../../../base/api/queries'
import type { Move, Rec } from '../../../base/api/types'
import { focusHeading } from '../../../base/ui/focus'
import { useNotice } from '../../../base/ui/notices'
import { useWords } from '../../../base/i18n'
import { procedureText } from '../../../base/i18n/procedures'
import { singleClick } from '../../../feature/record/NextSteps'
import { OutstandingItem } from '../../../feature/record/Outstanding'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { awaitsPapers, fields, momentOf, moves, movesOf, papersOf, textOf } from './dossier'
import { useWhen } from './useWhen'
import { capital, dotted } from '../../../base/format/text'
import { dossierTexts } from './texts'

export function PapersToCome({ record, take }: { record: Rec; take: ((move: Move) => void) | null }) {
  const { t, label } = useWords(dossierTexts)
  const when = useWhen()
  const notice = useNotice()
  const save = useSaveValues(record, () => {
    notice(t('record.saved'))
    focusHeading() // The paper's button goes with its line.
  })
  const { missing, received } = papersOf(record)
  if (missing.length === 0) return null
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
  const cameButton = (paper: string) => (
    <Button
      variant="default"
      aria-label={t('dossier.cameNamed', { paper: procedureText(paper) })}
      onClick={singleClick(() => came(paper))}
    >
      {t('dossier.came')}
    </Button>
  )
  const askButton = ask !== undefined && take !== null && (
    <Button variant="default" onClick={() => take(ask)}>
      {label(ask.label)}
    </Button>
  )
  const remark = dotted(
    asked === null ? askButton && t('dossier.clockRuns') : t('dossier.askedAt', { at: when(asked) }),
    phone && t('dossier.call', { phone }),
  )
  return (
    <>
      {missing.map((paper) => (
        <OutstandingItem key={paper} title={t('dossier.missing')} action={take && !undecided && cameButton(paper)}>
          {procedureText(paper)}
        </OutstandingItem>
      ))}
      {remark !== '' && <OutstandingItem action={askButton}>{capital(remark)}</OutstandingItem>}
      {save.isError && <ProblemNote error={save.error} title={t('problem.notSaved')} />}
    </>
  )
}
