// The dates of a step that an officer should look at again before it is saved.
import type { Api } from '../../base/api/client'
import type { Rec, Values } from '../../base/api/types'
import { officeDay, showDate } from '../../base/format/time'
import type { PageWords } from '../../base/i18n'
import { textIn } from '../../base/schema/fields'
import { outgoing } from '../../office/documents/outgoing/proposals'
import { fields } from '../../office/dossiers/reception/state'
import type { Doubt } from './useSecondLook'
import { calendarCalls } from '../../office/dossiers/reception/calendar/calls'
import type { recordTexts } from './texts'

type Words = Pick<PageWords<typeof recordTexts>, 't' | 'label'>
type Stepping = Pick<Rec, 'collection' | 'id'>

/** A check that can't be made doesn't hold the step up. */
export async function doubtsAboutStep(api: Api, words: Words, record: Stepping, values: Values): Promise<Doubt[]> {
  const check = record.collection === outgoing ? sentEarly(api, words, record, values) : dayOff(api, words, values)
  const says = await check.catch(() => null)
  return says === null ? [] : [{ key: says, says, input: record.collection === outgoing ? 'NgayChuyen' : fields.due }]
}

async function sentEarly(api: Api, { t }: Words, { collection, id }: Stepping, values: Values) {
  const sent = textIn(values, 'NgayChuyen')
  if (sent === '') return null
  const dated = textIn((await api.record(collection, id)).values, 'NgayBanHanh')
  return sent < dated ? t('links.sentEarly', { sent: showDate(sent), dated: showDate(dated) }) : null
}

/** A citizen would come for her result on the day that she is promised. */
async function dayOff(api: Api, { t, label }: Words, values: Values) {
  const due = textIn(values, fields.due)
  if (due === '') return null
  const promised = officeDay(Date.parse(due))
  const { closed, days, known } = await api.with(calendarCalls).calendar(Number(promised.slice(0, 4)))
  if (closed?.includes(promised) !== true) return null
  const off = days.find(({ day }) => day === promised)
  if (off === undefined) return t('links.closedDay', { day: showDate(promised) })
  const isProposed = !known && off.from === 'country'
  return t(isProposed ? 'links.proposedDayOff' : 'links.dayOff', { day: showDate(promised), name: label(off.name) })
}
