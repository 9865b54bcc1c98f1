// Prints and exports a table's rows. The node writes the file, and keeps text from running as a spreadsheet formula.
import { useState } from 'react'
import { useApi } from '../api/queries'
import { showMoment } from '../format/time'
import { useWords } from '../i18n'
import { useNow } from '../api/useNow'
import { cellContent, toExport, type Column } from './columns'
import { ExportMenu, type Offer } from './ExportMenu'
import { PrintOnce, Sheet } from './Paper'

type Props<Row> = {
  /** It goes into the audit log, so it must not name a citizen. */
  title: string
  /** Stands above the table on paper and in Excel, and stays out of the audit log. */
  heading?: string
  columns: Column<Row>[]
  rows: readonly Row[]
}

export function TableExport<Row>({ title, heading, columns, rows }: Props<Row>) {
  const { t } = useWords()
  const api = useApi()
  const [printing, setPrinting] = useState(false)
  const make: Offer['make'] = (format, watch) =>
    api.exportTable(
      { ...toExport(rows, columns), title: title.slice(0, 100), format, ...(heading ? { heading } : {}) },
      watch,
    )
  return (
    <>
      <ExportMenu title={title} offers={[{ name: t('sheets.thisList'), make }]} onPrint={() => setPrinting(true)} />
      {printing && (
        <PrintedTable title={heading || title} columns={columns} rows={rows} onPrinted={() => setPrinting(false)} />
      )}
    </>
  )
}

function PrintedTable<Row>({ title, columns, rows, onPrinted }: Props<Row> & { onPrinted: () => void }) {
  const { t } = useWords()
  const now = useNow()
  const printed = columns.filter(({ kind, only }) => kind !== 'actions' && only !== 'export')
  return (
    <PrintOnce onPrinted={onPrinted}>
      <Sheet title={title} below={now === null ? '' : t('table.printedAt', { at: showMoment(now) })}>
        <table>
          <thead>
            <tr>
              {printed.map(({ id, header }) => (
                <th key={id}>{header}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row, index) => (
              <tr key={index}>
                {printed.map((column) => (
                  <td key={column.id}>
                    {cellContent(column, row, index)}
                    <div>{column.detail?.(row)}</div>
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </Sheet>
    </PrintOnce>
  )
}
