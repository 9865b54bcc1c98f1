// A table's columns, and what follows from them without drawing anything: the order of rows, and an export's cells.
import type { ReactNode } from 'react'
import type { Table as ExportedTable } from '../api/sheets'
import { showMoment } from '../format/time'

type CellValue = string | number | null | undefined

export type Column<Row> = {
  id: string
  /** Shown above the column, and before the value on a card. A column of actions keeps it for screen readers. */
  header: string
  /** A control that stands above the column instead of `header`. */
  heading?: ReactNode
  /** The plain value. It is sorted by and exported, and shown unless there is a `cell`. */
  value?: (row: Row) => CellValue
  cell?: (row: Row, index: number) => ReactNode
  /** A second, quieter line. */
  detail?: (row: Row) => ReactNode
  /**
   * A `number` is aligned to the right. A `moment` has Unix milliseconds as its value. A `badge` is a short state that
   * stands in a card's corner. `actions` are the row's buttons and `select` is its checkbox, which aren't printed.
   */
  kind?: 'number' | 'moment' | 'badge' | 'actions' | 'select'
  /** The column that names the row and holds its link. By default it is the first one. */
  primary?: boolean
  /** Lets the heading sort the rows, and gives the direction of the first click. */
  sortable?: 'asc' | 'desc'
  /** What to sort by, where that isn't the value. */
  sortValue?: (row: Row) => CellValue
  /** A CSS width, or `fit` for as little as the content needs on one line. */
  width?: string
  /** Shows the column only in an export, or only on a wide screen and in an export. */
  only?: 'export' | 'wide'
}

export type Sort = { column: string; desc: boolean }

const collator = new Intl.Collator('vi', { numeric: true })

const isBlank = (value: CellValue) => value === null || value === undefined || value === ''

/** Sorts by the Vietnamese alphabet or by number. Rows without a value come last in both directions. */
export function sortRows<Row>(rows: readonly Row[], columns: Column<Row>[], sort: Sort | undefined): readonly Row[] {
  const column = columns.find(({ id }) => id === sort?.column)
  const valueOf = column?.sortValue ?? column?.value
  if (sort === undefined || valueOf === undefined) return rows
  return [...rows].sort((first, second) => {
    const [a, b] = [valueOf(first), valueOf(second)]
    if (isBlank(a) || isBlank(b)) return Number(isBlank(a)) - Number(isBlank(b))
    const order = typeof a === 'number' && typeof b === 'number' ? a - b : collator.compare(String(a), String(b))
    return sort.desc ? -order : order
  })
}

export function cellContent<Row>(column: Column<Row>, row: Row, index: number): ReactNode {
  if (column.cell !== undefined) return column.cell(row, index)
  const value = column.value?.(row)
  return column.kind === 'moment' && typeof value === 'number' ? showMoment(value) : value
}

/** The columns that have a plain value, in the form that the node writes to a file. */
export function toExport<Row>(rows: readonly Row[], columns: Column<Row>[]): ExportedTable {
  const exported = columns.filter(({ value }) => value !== undefined)
  return {
    columns: exported.map(({ header, kind }) => ({ heading: header, moment: kind === 'moment' })),
    rows: rows.map((row) => exported.map(({ value }) => value?.(row) ?? null)),
  }
}
