// What looks wrong or is lacking in a reception. The first save points it out, and the second goes ahead.
import { Button } from '@mantine/core'
import type { Api } from '../../base/api/client'
import type { Collection, Label } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { bringIntoView, Note } from '../../base/ui/Note'
import { questionInput, useQuestionLabel } from './AnswerInputs'
import { questionsOf, unanswered, unreadable, type Question } from './answers'
import { rolesOf } from './applicant'
import { TickAll } from './PapersCard'
import { slipsOf, type Slip } from './person'
import css from './reception.module.css'
import { knownIn, missingPapers, momentOf, saidIn, toValues, type Draft } from './state'
import { receptionCalls } from './calls'
import { receptionTexts } from './texts'

export type Doubts = {
  slips: Slip[]
  warnings: Label[]
  /** The questions whose answers aren't of their type. */
  unreadable: Question[]
  /** The fields of required questions without an answer. */
  open: string[]
  papers: string[]
}

export const noDoubts: Doubts = { slips: [], warnings: [], unreadable: [], open: [], papers: [] }

/** Asks the node itself, since who types fast saves before the page has its answers. */
export async function doubtsAbout(api: Api, collection: Collection, draft: Draft, now: number): Promise<Doubts> {
  const questions = questionsOf(collection, draft.code)
  const said = saidIn(collection, draft)
  // If the node doesn't answer, the save will say so.
  const [procedure, preview] = await Promise.all([
    draft.code === ''
      ? undefined
      : api
          .with(receptionCalls)
          .procedure(draft.code)
          .catch(() => undefined),
    api
      .with(receptionCalls)
      .preview(collection.id, toValues(collection, draft, undefined, undefined, now))
      .catch(() => undefined),
  ])
  const slips = slipsOf(draft.person, draft.received === '' ? null : momentOf(draft.received, now), now)
  const known = knownIn(collection, draft)
  const copies = rolesOf(collection, draft.code)
    .map(({ born }) => born)
    .filter((field) => field in known)
  const isSlip = (fields: string[]) =>
    slips.includes('born') && [collection.person?.born, ...copies].includes(fields[0])
  return {
    slips,
    warnings: (preview?.warnings ?? []).filter(({ fields }) => !isSlip(fields)).map(({ message }) => message),
    unreadable: unreadable(questions, said, now),
    open: unanswered(questions, said).map(({ field }) => field.name),
    papers: missingPapers(procedure, draft),
  }
}

const keysOf = (doubts: Doubts) => [
  ...doubts.slips,
  ...doubts.warnings.map(({ vi }) => vi),
  ...doubts.unreadable.map(({ label }) => label),
  ...doubts.open,
  ...doubts.papers,
]

export const hasNew = (doubts: Doubts, shown: Doubts) => keysOf(doubts).some((key) => !keysOf(shown).includes(key))

/** Where a slip is corrected. */
const inputOfSlip: Partial<Record<Slip, string>> = {
  number: 'person-number',
  otherName: 'person-number',
  phone: 'person-phone',
  born: 'person-born',
  noDay: 'person-born',
}

/** Returns the input of the first new slip, or else that of the first newly open question. */
export function inputOfNew({ slips, open }: Doubts, shown: Doubts): string | undefined {
  const mistyped = slips.filter((slip) => !shown.slips.includes(slip)).flatMap((slip) => inputOfSlip[slip] ?? [])
  const unseen = open.filter((name) => !shown.open.includes(name)).map(questionInput)
  return mistyped[0] ?? unseen[0]
}

export function DoubtsNote({ doubts }: { doubts: Doubts }) {
  const { t, label } = useWords(receptionTexts)
  const labelOf = useQuestionLabel()
  const sentences = [
    ...doubts.slips.map((slip) => t(`reception.odd.${slip}`)),
    ...doubts.warnings.map((warning) => label(warning)),
    ...doubts.unreadable.map((question) => t('answers.unreadable', { question: labelOf(question) })),
  ]
  // The questions themselves are marked too, but the other messages take the page away from them.
  if (doubts.open.length > 0 && sentences.length + doubts.papers.length > 0)
    sentences.push(t('answers.stillOpen', { n: doubts.open.length }))
  if (sentences.length === 0) return null
  return (
    // With its key, the note comes into view again when it has something new to say.
    <div ref={bringIntoView} key={keysOf(doubts).join()}>
      <Note tone="wait" title={t('reception.look')} alert>
        <ul className={css.odd}>
          {sentences.map((sentence) => (
            <li key={sentence}>{sentence}</li>
          ))}
        </ul>
        {t('reception.lookAgain')}
      </Note>
    </div>
  )
}

/** Stands beside the buttons that save, from where the note is out of sight. */
export function DoubtsHint({ doubts: { slips, warnings, unreadable } }: { doubts: Doubts }) {
  const { t } = useWords(receptionTexts)
  if (slips.length + warnings.length + unreadable.length === 0) return null
  return <p className={css.later}>{`${t('reception.lookAbove')} ${t('reception.lookAgain')}`}</p>
}

type MissingProps = { papers: string[]; supplement: () => void; tickAll: () => void; waive: () => void }

export function MissingNote({ papers, supplement, tickAll, waive }: MissingProps) {
  const { t } = useWords(receptionTexts)
  return (
    <div ref={bringIntoView} data-missing={papers.length}>
      <Note tone="wait" title={t('reception.missing', { papers: papers.join(' · ') })} alert>
        <p>{t('reception.missingHint')}</p>
        <div className={css.choices}>
          <Button onClick={({ detail }) => detail < 2 && supplement()}>{t('reception.saveAndAsk')}</Button>
          <TickAll onClick={tickAll} />
          <Button variant="default" onClick={waive}>
            {t('reception.waive')}
          </Button>
        </div>
      </Note>
    </div>
  )
}
