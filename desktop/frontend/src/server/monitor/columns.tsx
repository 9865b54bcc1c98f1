// The table of communes: what its columns show, and how they sort.
import type { Office } from '../../base/api/types'
import type { Translate } from '../../base/i18n'
import type { Column } from '../../base/ui/columns'
import { Icon } from '../../base/ui/icons'
import { unprotectedMachines } from '../../machine/keys/protection/offices'
import { ContactStrip } from './graphs'
import css from './offices.module.css'
import { states, type Row } from './rows'
import type { watchTexts } from './texts'
import { shortName } from '../../feature/network/shortName'
import { dayText, nearText, regionText } from './words'

type T = Translate<typeof watchTexts>

/** The columns that are always in sight. */
export function mainColumns(now: number, t: T): Column<Row>[] {
  return [
    {
      id: 'name',
      header: t('offices.column.name'),
      sortable: 'asc',
      value: ({ name }) => name,
      sortValue: ({ name }) => shortName(name),
      cell: ({ name }) => shortName(name),
    },
    {
      id: 'state',
      header: t('offices.column.state'),
      sortable: 'asc',
      value: ({ reason }) => reason.text,
      // The rows come with the worst first, and sorting keeps the order of equal ones.
      sortValue: ({ reasons }) => states.findIndex((state) => state === reasons[0]?.tab),
      cell: ({ reason: { tab, text, more = 0 } }) => (
        <span className={css.reason} data-reason={tab}>
          {(tab === 'needs' || tab === 'support') && <Icon name="warning" />}
          <span>
            {text} {more > 0 && <small title={t('offices.more', { n: more })}>+{more}</small>}
          </span>
        </span>
      ),
    },
    {
      id: 'days',
      header: t('offices.column.days'),
      width: 'fit',
      cell: ({ office }) => office?.contact_days !== undefined && <ContactStrip days={office.contact_days} t={t} />,
    },
    {
      id: 'last',
      header: t('offices.lastShort'),
      kind: 'moment',
      width: 'fit',
      sortable: 'asc',
      value: ({ office }) => (office?.connected === true ? now : office?.last_ms),
      cell: ({ office }) => {
        const last = office?.connected === true ? now : office?.last_ms
        return last === null ? t('offices.neverShort') : last !== undefined && nearText(last, now)
      },
    },
  ]
}

type Figure = Pick<Column<Office>, 'kind' | 'value' | 'cell' | 'sortValue'>

/** The columns that are shown on request, and always exported. */
export function figureColumns(t: T): Column<Row>[] {
  const column = (id: keyof typeof watchTexts.vi.offices.column, figure: Figure): Column<Row> => ({
    id,
    header: t(`offices.column.${id}`),
    sortable: figure.kind === 'number' ? 'desc' : 'asc',
    ...(figure.kind && { kind: figure.kind }),
    value: ({ office }) => office && figure.value?.(office),
    sortValue: ({ office }) => office && (figure.sortValue ?? figure.value)?.(office),
    cell: ({ office }, index) => office && (figure.cell ?? figure.value)?.(office, index),
  })
  return [
    column('unsent', { kind: 'number', value: ({ unsent }) => unsent }),
    column('full', { kind: 'number', value: ({ full }) => full }),
    column('backup', {
      kind: 'moment',
      value: ({ backup_ms }) => backup_ms,
      cell: ({ backup_ms, backup_warning }) =>
        backup_warning === 'none' ? t('offices.backupNone') : dayText(backup_ms, t),
    }),
    column('protection', {
      value: (office) => t('protect.province.some', { n: office.protected ?? 0, all: office.machines }),
      cell: (office) => `${office.protected ?? 0}/${office.machines}`,
      sortValue: (office) => -unprotectedMachines(office),
    }),
    column('version', { value: ({ version }) => version, cell: ({ version }) => version || t('offices.unknown') }),
    column('region', { value: ({ site }) => regionText(site.region) }),
    column('conflicts', { kind: 'number', value: ({ conflicts }) => conflicts }),
    column('machines', { kind: 'number', value: ({ machines }) => machines }),
  ]
}

export const phoneColumn = (t: T): Column<Row> => ({
  id: 'phone',
  header: t('offices.column.phone'),
  value: ({ office }) => office?.phone,
})
