// One save of a record, told in a plain sentence.
import type { CollectionProps, Saved, Wrote } from '../../../base/api/types'
import { showCount } from '../../../base/format/number'
import { lowerFirst, shortened } from '../../../base/format/text'
import { officeDay, showDay, showMoment } from '../../../base/format/time'
import { pick, type Language, type Translate } from '../../../base/i18n'
import { procedureText } from '../../../base/i18n/procedures'
import { correctionSentence } from '../../../feature/record/corrections'
import { readsFiles, saidText, stepSentence } from '../../../feature/record/said'
import { findField } from '../../../base/schema/fields'
import { receives } from '../reception/state'
import { states } from '../submit/state'
import { fields, noHour, statuses } from './dossier'
import type { fieldsTexts } from '../../../feature/fields/texts'
import type { recordTexts } from '../../../feature/record/texts'
import type { outgoingTexts } from '../../documents/outgoing/texts'
import type { dossierTexts } from './texts'

/** `earlier` holds the saves before the one that is told, newest first. */
type Context = CollectionProps & {
  t: Translate<typeof fieldsTexts | typeof recordTexts | typeof dossierTexts | typeof outgoingTexts>
  language: Language
  earlier: Saved[]
}

/** These follow from other fields, which say it better. */
const derived: string[] = [fields.said, 'CachTinhHan', 'ThoiHan']

const namedAtMost = 3

export function sentenceOf(context: Context, save: Saved): { sentence: string; consequences: string[] } {
  const { schema, collection, t, language } = context
  const written = (name: string) => {
    const wrote = save.wrote.find(({ field }) => field === name)
    return wrote === undefined ? null : saidText(schema, collection, wrote, language, t)
  }
  const chooses = save.step?.move === '' && save.step.back !== true
  const pauses = save.wrote.some(({ field, value }) => field === fields.status && value === statuses.awaitsPapers)
  const [status, missing, due] = [written(collection.status ?? ''), written(fields.missing), written(fields.due)]
  const correction = correctionSentence(context, save)
  const movesOn = save.step !== undefined || status !== null
  const consequences = [
    movesOn && correction !== null && correction,
    ...(save.step?.edit === true ? besideStep(context, save) : []),
    ...backdated(context, save),
    chooses && status !== null && status,
    missing !== null && pauses && t('dossier.story.missing', { what: lowerFirst(missing) }),
    pauses && !chooses && t('dossier.story.paused'),
    due !== null &&
      save.step?.was_first_due_ms === undefined &&
      t('dossier.story.due', { at: due.replace(noHour, '') }),
    save.corrected_ms !== undefined && t('redating.corrected', { at: showMoment(save.at_ms) }),
    save.wrote.some(({ hidden }) => hidden !== undefined) && t('dossier.story.hidden'),
  ].filter((part) => part !== false)
  const sentence = (movesOn ? null : correction) ?? mainSentence(context, save, status)
  if (save.overruled === true) return { sentence, consequences: [t('history.overruled')] }
  if (save.repeated === true) return { sentence, consequences: [t('history.repeated')] }
  return { sentence, consequences }
}

function mainSentence(context: Context, { step, wrote, at_ms, redates }: Saved, status: string | null): string {
  const { collection, t, language } = context
  const did = (what: Wrote['what']) => wrote.find((one) => one.what === what)
  const to = (name: string) => wrote.find(({ field }) => field === name)
  if (redates === true) return t('redating.inHistory')
  if (step !== undefined) return stepSentence(step, t, language)
  if (did('created') && !receives(collection)) return t('history.created')
  if (did('created') && to(fields.preparedFor)) return t('dossier.story.prepared')
  const received = did('created') && to(fields.received)?.value
  if (typeof received === 'string' && officeDay(Date.parse(received)) !== officeDay(at_ms))
    return t('dossier.story.entered', { day: showDay(Date.parse(received)) })
  for (const what of ['created', 'deleted', 'restored'] as const) if (did(what)) return t(`dossier.story.${what}`)
  const procedure = newProcedure(context, wrote)
  if (procedure !== null) return procedure
  if (status !== null) return t('dossier.story.status', { what: status })
  if (to(fields.feePaid)?.value) return payment(context, wrote)
  if (to(fields.toldAt)) return t(to(fields.toldAt)?.value ? 'hamlets.notices.told' : 'hamlets.notices.untold')
  for (const what of ['printed', 'attached', 'detached'] as const) {
    const name = String(did(what)?.value ?? '')
    if (did(what))
      return t(`dossier.story.${what}`, { what: what === 'printed' ? lowerFirst(procedureText(name, language)) : name })
  }
  const state = states.find((one) => one === did('submitted')?.value)
  if (state !== undefined) return t('dossier.story.submitted', { what: lowerFirst(t(`submit.state.${state}`)) })
  const came = added(to(fields.papers))
  if (came.length > 0)
    return t('dossier.story.papers', {
      what: came.map((paper) => lowerFirst(procedureText(paper, language))).join('; '),
    })
  return edits(context, wrote)
}

function newProcedure({ collection, t }: Context, wrote: Wrote[]): string | null {
  const [code, name] = [fields.code, fields.what].map((name) => wrote.find(({ field }) => field === name))
  if (code === undefined || !receives(collection)) return null
  return t('dossier.story.procedure', { what: shortened(String((name ?? code).value), 60) })
}

/** What a form's save did apart from the step that the program wrote for it. */
function besideStep(context: Context, { step, wrote }: Saved): string[] {
  const { collection, t } = context
  const [was, first] = [step?.was_first_due_ms, step?.first_due_ms]
  const show = (ms?: number) => (ms === undefined ? t('conflict.emptyValue') : showMoment(ms).replace(noHour, ''))
  const deadlines = was === first ? [] : [collection.due, collection.first_due, 'HenTraLanDau']
  const told = [collection.assigned, collection.status, ...deadlines]
  const others = wrote.filter(({ field = '' }) => !told.includes(field) && !derived.includes(field))
  const edited = others.some(({ field = '' }) => findField(collection, field)) && edits(context, others)
  return [
    was !== first && t('correction.moved', { from: show(was), to: show(first) }),
    newProcedure(context, wrote) ?? edited,
  ].flatMap((part) => (part === false ? [] : lowerFirst(part)))
}

/** The amount is the one that stood when it was paid, which a later correction doesn't change. */
function payment({ collection, earlier, t, language }: Context, wrote: Wrote[]): string {
  const amount = [...wrote, ...earlier.flatMap((save) => save.wrote)].find(
    ({ field }) => field !== undefined && field === collection.fee?.amount,
  )?.value
  return typeof amount === 'number'
    ? t('dossier.story.paidAmount', { amount: showCount(amount, language) })
    : t('dossier.story.paid')
}

/** The dates of ending that a save has entered for another day than its own, as from paper. */
function backdated({ collection, t, language }: Context, save: Saved): string[] {
  if (save.corrects !== undefined || save.step?.back === true || save.step?.move === '') return []
  return [fields.finished, fields.handedOver].flatMap((name) => {
    const [field, value] = [findField(collection, name), save.wrote.find((wrote) => wrote.field === name)?.value]
    if (!field || typeof value !== 'string' || officeDay(Date.parse(value)) === officeDay(save.at_ms)) return []
    return t('correction.dated', { what: lowerFirst(pick(field.label, language)), at: showMoment(Date.parse(value)) })
  })
}

function added(wrote: Wrote | undefined): string[] {
  const before = wrote?.replaced.flatMap(({ value }) => (Array.isArray(value) ? value : [])) ?? []
  return Array.isArray(wrote?.value) ? wrote.value.filter((item) => !before.includes(item)) : []
}

function edits({ collection, t, language }: Context, wrote: Wrote[]): string {
  const edited = wrote.flatMap(({ field = '', value: to, replaced, lost }) => {
    const known = derived.includes(field) ? undefined : findField(collection, field)
    const corrects = lost > 0 || replaced.some(({ value }) => value !== undefined && value !== null)
    if (known === undefined) return []
    const what = lowerFirst(pick(known.label, language))
    const from = replaced[0]?.value
    const renames = field === collection.person?.name && typeof from === 'string' && typeof to === 'string'
    return [{ name: renames && from !== to ? t('dossier.story.fromTo', { what, from, to }) : what, corrects }]
  })
  if (edited.length === 0) return t(readsFiles(wrote) ? 'reading.inHistory' : 'dossier.story.other')
  const named = edited
    .slice(0, namedAtMost)
    .map(({ name }) => name)
    .join(', ')
  const count = edited.length - namedAtMost
  const what = count > 0 ? t('dossier.story.andMore', { what: named, count }) : named
  return t(edited.some(({ corrects }) => corrects) ? 'dossier.story.changed' : 'dossier.story.filled', { what })
}
