// The table of offices: what its columns show, how they sort, and the file that it becomes.
import type { Office } from '../../base/api/types'
import type { Translate } from '../../base/i18n'
import { unprotectedMachines } from '../../machine/protection/offices'
import type { Column } from '../../base/ui/columns'
import { dayText, heapOf, lastText, needText, regionText } from './words'
import type { watchTexts } from './texts'

const heaps = ['bad', 'wait', 'quiet', 'well']
const alphabet = new Intl.Collator('vi')

/** The order of offices that are equal in the sorted column. */
export const byName = (offices: Office[]) => [...offices].sort((a, b) => alphabet.compare(a.name, b.name))

export function officeColumns(now: number, t: Translate<typeof watchTexts>): Column<Office>[] {
  const column = (
    id: keyof typeof watchTexts.vi.offices.column,
    rest: Omit<Column<Office>, 'id' | 'header'>,
  ): Column<Office> => ({
    id,
    header: t(`offices.column.${id}`),
    sortable: rest.kind === 'number' ? 'desc' : 'asc',
    ...rest,
  })
  return [
    column('name', { value: ({ name }) => name }),
    column('state', {
      value: (office) => reasonText(office, now, t),
      detail: ({ files_wait }) => (files_wait === true ? t('allowance.officeShort') : undefined),
      sortValue: (office) => heaps.indexOf(heapOf(office)),
    }),
    column('last', {
      kind: 'moment',
      value: ({ connected, last_ms }) => (connected ? now : last_ms),
      cell: (office) => lastText(office, now, t),
    }),
    column('unsent', { kind: 'number', value: ({ unsent }) => unsent }),
    column('full', { kind: 'number', value: ({ full }) => full }),
    column('backup', {
      kind: 'moment',
      only: 'wide',
      value: ({ backup_ms }) => backup_ms,
      cell: ({ backup_ms, backup_warning }) =>
        backup_warning === 'none' ? t('offices.backupNone') : dayText(backup_ms, t),
    }),
    column('protection', {
      only: 'wide',
      value: (office) => t('protect.province.some', { n: office.protected ?? 0, all: office.machines }),
      sortValue: (office) => -unprotectedMachines(office),
    }),
    column('version', {
      only: 'wide',
      value: ({ version }) => version,
      cell: ({ version }) => version || t('offices.unknown'),
    }),
    column('region', { only: 'wide', value: ({ site }) => regionText(site.region) }),
    column('conflicts', { kind: 'number', only: 'wide', value: ({ conflicts }) => conflicts }),
    column('machines', { kind: 'number', only: 'wide', value: ({ machines }) => machines }),
    column('phone', { only: 'export', value: ({ expected }) => expected.phone }),
  ]
}

/** The state, or what needs a hand. */
export function reasonText(office: Office, now: number, t: Translate<typeof watchTexts>): string {
  const [first] = office.needs
  return first === undefined ? t(`offices.state.${office.state}`) : needText(first, office, now, t)
}

/** Text that Excel would take for a formula begins with an apostrophe there. */
const cell = (text: string) => `"${text.replace(/^(?=[=+\-@\t\r])/, "'").replaceAll('"', '""')}"`

export function csv(rows: string[][]): string {
  return `\uFEFF${rows.map((row) => row.map(cell).join(',')).join('\r\n')}\r\n`
}
