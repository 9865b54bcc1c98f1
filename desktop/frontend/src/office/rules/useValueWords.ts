// A setting's value in words: what it is called, the value with its unit, and who set it.
import { useThisYear } from '../../base/api/settings'
import type { CollectionProps, Field } from '../../base/api/types'
import { showDecimal } from '../../base/format/number'
import { dotted } from '../../base/format/text'
import { showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { findField } from '../../base/schema/fields'
import { useAtCentre } from '../../feature/network/level'
import { valueText } from '../../feature/fields/FieldValue'
import { fieldsTexts } from '../../feature/fields/texts'
import { overviewTexts } from '../overview/texts'
import { useCalendar } from '../dossiers/reception/calendar/useCalendar'
import type { SettingValue } from './calls'
import { rulesTexts } from './texts'
import { wholeDays } from './workingDay'

/** The fields whose label doesn't end with their unit. */
const amounts = new Map(
  Object.entries({
    GioNhan: 'hours',
    GioXong: 'hours',
    GioKhan: 'hours',
    SapDenHan: 'before',
    BaoTruong: 'after',
    BaoChuTich: 'after',
    Tuoi: 'age',
    TuoiHoNgheo: 'age',
    ThangRaSoat: 'month',
    SoThangXemTruoc: 'months',
    NgayGuiDanhSach: 'day',
  } as const),
)

/** A month's or a day's value begins with the words that end its label. */
const withoutDateWord = (field: string, label: string) =>
  ['month', 'day'].includes(amounts.get(field) ?? '')
    ? label.replace(/ (tháng|trước ngày|the month|before the day)$/, '')
    : label

export const reminders = ['SapDenHan', 'BaoTruong', 'BaoChuTich'] as const

export const unitAtEnd = /\s*\(([^()]+)\)$/

/** Adds up the criteria's points, which have one decimal place. */
export const sumOfPoints = (text: string) =>
  text.split(' ').reduce((sum, n) => sum + Math.round(10 * Number(n)), 0) / 10

export function useValueWords({ schema, collection }: CollectionProps) {
  const { t, label, language } = useWords(fieldsTexts, overviewTexts, rulesTexts)
  const who = useWho()
  const year = useThisYear()
  // A server has no weeks, because each office may have its own. It shows hours.
  const weeks = useCalendar(collection.id === 'terms' ? year : 0).data?.weeks ?? []
  const plain = (field: Field | undefined, value: SettingValue['value'] | undefined) =>
    field === undefined ? null : valueText(schema, field, value, language, t)
  const labelOf = (name: string) => {
    const field = findField(collection, name)
    const whole = field === undefined ? name : label(field.label)
    const unit = field?.type === 'integer' ? unitAtEnd.exec(whole)?.[1] : undefined
    return { field, unit, text: unit === undefined ? whole : whole.replace(unitAtEnd, '') }
  }

  const name = ({ about, field }: SettingValue): string => {
    const subject = dotted(...collection.fields.map((one) => plain(one, about[one.name])))
    if (collection.id !== 'terms') return subject || withoutDateWord(field, labelOf(field).text)
    const reminder = reminders.find((one) => one === field)
    if (reminder !== undefined) return dotted(t(`inForce.term.${reminder}`), subject)
    const register = subject || t('inForce.allRegisters')
    return field === 'GioKhan' ? t('inForce.term.GioKhan', { name: register }) : register
  }

  /** Null for a text that nobody has set. */
  const value = (of: SettingValue): string | null => {
    const { field, unit } = labelOf(of.field)
    if (of.value === null) return field?.type === 'integer' ? t('inForce.none') : null
    if (of.field === 'DiemChung')
      return t('inForce.amount.points', { n: showDecimal(sumOfPoints(String(of.value)), language) })
    if (of.field === 'Thu') return String(of.value)
    if (typeof of.value !== 'number') return plain(field, of.value)
    const n = showDecimal(of.value, language)
    const amount = amounts.get(of.field)
    if (amount === 'hours' && of.value === 0) return t(of.field === 'GioKhan' ? 'inForce.asUsual' : 'inForce.noTerm')
    const days = wholeDays(of.value, weeks)
    if (days !== null && (amount === 'hours' || amount === 'before' || amount === 'after'))
      return t(`inForce.inDays.${amount}`, { n: days })
    if (amount !== undefined) return t(`inForce.amount.${amount}`, { n })
    if (of.unit !== undefined) return t(`figures.unit.${of.unit}`, { n })
    return unit === '%' ? `${n}%` : `${n} ${unit ?? ''}`.trim()
  }

  return { name, value, who }
}

export function useWho() {
  const { t } = useWords(rulesTexts)
  const atCentre = useAtCentre()
  // The centre's server stores its rules as a province does.
  return ({ by, from, until }: Pick<SettingValue, 'by' | 'from' | 'until'>): string =>
    [
      t(`inForce.by.${by === 'province' && atCentre ? 'centre' : by}`),
      from !== '' && t('rules.since', { day: showDate(from) }),
      until !== '' && t('inForce.until', { day: showDate(until) }),
    ]
      .filter(Boolean)
      .join(' ')
}
