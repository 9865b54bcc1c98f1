// A blank form has no values to judge by, so its sender confirms in one table what is added up.
import { NativeSelect } from '@mantine/core'
import { useWords } from '../../base/i18n'
import { Table } from '../../base/ui/Table'
import { withType } from './useTying'
import type { ReportLine, Tie } from './calls'
import { reportsTexts } from './texts'

const types = ['amount', 'rate', 'text', 'moment', 'yesno', 'fixed'] as const

/** Counts and amounts are added alike. */
const alike = (type: NonNullable<Tie['type']>) => (type === 'count' ? 'amount' : type)
const waysOf = (line: ReportLine) => [...new Set(line.types.map(alike))]

export function AddedColumns({ lines, choose }: { lines: ReportLine[]; choose: (tie: Tie) => void }) {
  const { t } = useWords(reportsTexts)
  const tables = lines.filter(({ axis }) => axis === 'table')
  // A table's rows are listed too where they decide, as a row of averages does among rows of counts.
  const decides = (line: ReportLine) =>
    line.axis === 'column' ? waysOf(line).length > 1 : line.axis === 'row' && line.tie.type !== undefined
  const byRow = new Set(lines.filter(decides).map(({ table }) => table))
  const select = (line: ReportLine) => {
    const chosen = line.tie.type && alike(line.tie.type)
    const ways = waysOf(line)
    const result = ways.map((type) => t(`totals.way.${type}`)).join('; ') || t('totals.way.fixed')
    const offered = [...new Set([...types, ...(chosen ? [chosen] : [])])]
    return (
      <NativeSelect
        aria-label={line.name}
        value={chosen ?? ''}
        description={chosen && ways.some((way) => way !== chosen) ? t('totals.result', { result }) : undefined}
        data={[
          { value: '', label: chosen ? t('totals.proposed') : result },
          ...offered.map((type) => ({ value: type, label: t(`totals.way.${type}`) })),
        ].filter(({ value }) => chosen !== undefined || value !== ways.join())}
        onChange={(event) => choose(withType(line.tie, event.currentTarget.value as Tie['type']))}
      />
    )
  }
  return (
    <Table
      allRows
      label={t('totals.confirm')}
      rows={lines.filter(({ axis, table }) => axis !== 'table' && (axis !== 'row' || byRow.has(table)))}
      rowKey={({ tie }) => tie.line}
      columns={[
        {
          id: 'name',
          header: t('reports.tie.line'),
          value: ({ name }) => name,
          detail: ({ axis, table }) =>
            [t(`reports.tie.axis.${axis}`), tables.length > 1 && tables.find(({ tie }) => tie.line === table)?.name]
              .filter(Boolean)
              .join(' · '),
        },
        { id: 'way', header: t('totals.how'), width: '50%', cell: select },
      ]}
    />
  )
}
