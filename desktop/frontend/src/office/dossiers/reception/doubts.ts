// What looks wrong or is lacking in a reception. The first save points it out, and the second goes ahead.
import type { Api } from '../../../base/api/client'
import type { Collection } from '../../../base/api/types'
import { showCount } from '../../../base/format/number'
import type { PageWords } from '../../../base/i18n'
import { procedureText } from '../../../base/i18n/procedures'
import type { Warning } from '../../../base/ui/useWarnings'
import { questionInput } from './AnswerInputs'
import { questionsOf, unanswered, unreadable, type Question } from './answers'
import { rolesOf } from './applicant'
import { oddAmount, type FeeDraft } from './payment'
import { slipsOf, type Slip } from './person'
import { knownIn, missingPapers, momentOf, saidIn, toValues, type Draft } from './state'
import { receptionCalls } from './calls'
import type { receptionTexts } from './texts'

type Words = Pick<PageWords<typeof receptionTexts>, 't' | 'label' | 'language'>

/** `lacks` is the field of an open question, or the name of a missing paper. */
export type Doubt = Warning & { lacks?: string }

const inputOfSlip: Record<Slip, string> = {
  number: 'person-number',
  otherName: 'person-number',
  phone: 'person-phone',
  born: 'person-born',
  noDay: 'person-born',
  future: 'received',
  old: 'received',
}

export const slipDoubt = (slip: Slip, t: Words['t']): Doubt => ({
  key: slip,
  input: inputOfSlip[slip],
  says: t(`reception.odd.${slip}`),
})

export function feeDoubts(draft: FeeDraft, quoted: number | null, { t, language }: Omit<Words, 'label'>): Doubt[] {
  const amount = oddAmount(draft, quoted)
  if (amount === null) return []
  return [{ key: `fee ${amount}`, input: 'fee-amount', says: t('fee.odd', { amount: showCount(amount, language) }) }]
}

/** Asks the node itself, since who types fast saves before the page has its answers. */
export async function doubtsAbout(
  api: Api,
  { t, label, language, labelOf }: Words & { labelOf: (question: Question) => string },
  collection: Collection,
  draft: Draft,
  now: number,
): Promise<Doubt[]> {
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
  const inputOf = ([name]: string[]) => {
    const asked = questions.find(({ field }) => name !== undefined && [field.name, field.year].includes(name))
    return asked && questionInput(asked.field.name)
  }
  const about = (question: Question, says: string) => {
    const input = questionInput(question.field.name)
    return { key: `${input} ${says}`, input, label: labelOf(question), says }
  }
  return [
    ...slips.map((slip) => slipDoubt(slip, t)),
    ...(preview?.warnings ?? [])
      .filter(({ fields }) => !isSlip(fields))
      .map(({ fields, message }) => ({ key: message.vi, input: inputOf(fields), says: label(message) })),
    ...feeDoubts(draft.fee, preview?.fee ?? null, { t, language }),
    ...unreadable(questions, said, now).map((question) => about(question, t('answers.unreadable'))),
    ...unanswered(questions, said).map((one) => ({ ...about(one, t('reception.laterHint')), lacks: one.field.name })),
    ...missingPapers(procedure, draft).map((paper) => ({
      key: paper,
      input: paper,
      lacks: paper,
      label: procedureText(paper),
      says: t('reception.missingHint'),
    })),
  ]
}
