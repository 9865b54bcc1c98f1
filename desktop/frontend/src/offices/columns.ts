// The table of offices: what its columns show, how they sort, and the file that it becomes.
import type { Table } from '../api/sheets'
import type { Office } from '../api/types'
import type { Translate } from '../i18n'
import { compareVersions } from './search'
import { dayText, heapOf, lastText, needText, regionText } from './words'

export type Column = {
  id: 'name' | 'state' | 'last' | 'unsent' | 'full' | 'backup' | 'version' | 'machines' | 'conflicts' | 'region'
  number?: boolean
  text: (office: Office, now: number, t: Translate) => string
  order: (a: Office, b: Office) => number
}

const heaps = ['bad', 'wait', 'quiet', 'well']
const alphabet = new Intl.Collator('vi')
const byName = (a: Office, b: Office) => alphabet.compare(a.name, b.name)
const by = (value: (office: Office) => number) => (a: Office, b: Office) => value(a) - value(b)

export const columns: Column[] = [
  { id: 'name', text: ({ name }) => name, order: byName },
  {
    id: 'state',
    text: (office, now, t) => reasonText(office, now, t),
    order: by((office) => heaps.indexOf(heapOf(office))),
  },
  { id: 'last', text: lastText, order: by(({ connected, last_ms }) => (connected ? Infinity : (last_ms ?? 0))) },
  { id: 'unsent', number: true, text: ({ unsent }) => String(unsent), order: by(({ unsent }) => unsent) },
  { id: 'full', number: true, text: ({ full }) => `${full} %`, order: by(({ full }) => full) },
  { id: 'backup', text: ({ backup_ms }, _, t) => dayText(backup_ms, t), order: by(({ backup_ms }) => backup_ms ?? 0) },
  {
    id: 'version',
    text: ({ version }, _, t) => (version === '' ? t('offices.unknown') : version),
    order: (a, b) => compareVersions(a.version, b.version),
  },
  { id: 'region', text: ({ site }) => regionText(site.region), order: by(({ site }) => site.region) },
  {
    id: 'conflicts',
    number: true,
    text: ({ conflicts }) => String(conflicts),
    order: by(({ conflicts }) => conflicts),
  },
  { id: 'machines', number: true, text: ({ machines }) => String(machines), order: by(({ machines }) => machines) },
]

/** The state, or what needs a hand. */
export function reasonText(office: Office, now: number, t: Translate): string {
  const [first] = office.needs
  return first === undefined ? t(`offices.state.${office.state}`) : needText(first, office, now, t)
}

export function sorted(offices: Office[], id: string, desc: boolean): Office[] {
  const column = columns.find((known) => known.id === id)
  if (column === undefined) return offices
  return [...offices].sort((a, b) => (desc ? column.order(b, a) : column.order(a, b)) || byName(a, b))
}

/** The offices for Excel, with real numbers and moments. */
export function tableOf(offices: Office[], now: number, t: Translate): Table {
  const cell = ({ id, number, text }: Column, office: Office) => {
    if (id === 'last') return office.connected ? now : office.last_ms
    if (id === 'backup') return office.backup_ms
    return number === true ? parseFloat(text(office, now, t)) : text(office, now, t)
  }
  const heads = columns.map(({ id }) => ({
    heading: t(`offices.column.${id}`) + (id === 'full' ? ' (%)' : ''),
    moment: id === 'last' || id === 'backup',
  }))
  return {
    columns: [...heads, { heading: t('offices.column.phone') }],
    rows: offices.map((office) => [...columns.map((column) => cell(column, office)), office.expected.phone]),
  }
}

/** Text that Excel would take for a formula begins with an apostrophe there. */
const cell = (text: string) => `"${text.replace(/^(?=[=+\-@\t\r])/, "'").replaceAll('"', '""')}"`

export function csv(rows: string[][]): string {
  return `\uFEFF${rows.map((row) => row.map(cell).join(',')).join('\r\n')}\r\n`
}
