// The one table of the page. On a narrow screen a row takes several lines.
import { Button } from '@mantine/core'
import { useState, type KeyboardEvent, type MouseEvent, type ReactElement, type ReactNode, type RefObject } from 'react'
import { Link } from './router'
import { shortcutFor, useShortcuts } from './shortcuts'
import { useWords } from '../i18n'
import { cellContent, sortRows, type Column, type Sort } from './columns'
import { Icon } from './icons'
import { ProblemNote } from './ProblemNote'
import { Reading } from './Reading'
import { useSteadyRows } from './steadyRows'
import css from './table.module.css'
import { TableExport } from './TableExport'

export type { Column, Sort }

export type DataAttributes = Record<`data-${string}`, string | number | boolean | undefined>

/** `urgent` marks the row in red, `muted` greys it, and `current` highlights it. */
type RowProps = DataAttributes & { tone?: 'urgent' | 'muted' | 'current' | undefined }

export type Insert = { at: number; key: string; content: ReactNode }

type Props<Row> = DataAttributes & {
  /** The table's name, for screen readers, an export and a printed sheet. It must not name a citizen. */
  label: string
  columns: Column<Row>[]
  /** Undefined while the rows are being read. */
  rows: readonly Row[] | undefined
  rowKey: (row: Row, index: number) => string | number
  error?: unknown
  /** What stands instead of the table when it has no rows. */
  empty?: ReactNode
  /** Where a click on the row leads. */
  href?: (row: Row) => string | undefined
  /** Called when a row is opened. Without `href`, the row's name is a button that only calls this. */
  onOpen?: (row: Row) => void
  /** The rows that `onOpen` is for. By default, all. */
  canOpen?: (row: Row) => boolean
  rowProps?: (row: Row, index: number) => RowProps
  /** The order to start with or, together with `onSort`, the current order. */
  sort?: Sort | undefined
  /** For an order that the caller keeps. The caller then also sorts the rows, or has the node sort them. */
  onSort?: (sort: Sort) => void
  /** Keeps the headings for screen readers only. */
  hideHeader?: boolean
  /** The columns keep their widths whatever they hold, and a cell has one line. A width may use the unit `cqw`. */
  fixed?: boolean
  /**
   * For rows that colleagues change: none then moves under the pointer or the focus. It is any text that tells this
   * list from the others that she can ask for, such as its search.
   */
  steady?: string | undefined
  className?: string | undefined
  /** Offers to print and export the rows, in the order shown. */
  exportable?: boolean
  /** For a page's main table: the arrow keys, j and k reach its rows from anywhere on the page. */
  pageKeys?: boolean
  /** The page moves among the rows itself, so the table leaves the arrow keys alone. */
  ownKeys?: boolean
  /** Draws every row at once, for rows that a person must see before a button acts on them. */
  allRows?: boolean
  /** Rows of the full width. Each stands before the row with the index `at`, or last if there is none. */
  inserts?: Insert[] | undefined
  footer?: ReactNode
}

/** Rows drawn at a time. It is more than any province has communes, and few enough for an old PC. */
const batch = 200

export function Table<Row>(props: Props<Row>) {
  const { label, columns, rows, rowKey, footer, onSort } = props
  const { t } = useWords()
  const [ownSort, setOwnSort] = useState(props.sort)
  const [limit, setLimit] = useState(props.allRows === true ? Infinity : batch)
  const sorted = onSort === undefined ? sortRows(rows ?? [], columns, ownSort) : (rows ?? [])
  const shown = columns.filter(({ only }) => only !== 'export')
  const primary = shown.find((column) => column.primary === true) ?? shown.find(({ kind }) => kind !== 'select')
  const lines = sorted
    .slice(0, limit)
    .map((row, index) => <BodyRow key={rowKey(row, index)} table={props} {...{ shown, primary, row, index }} />)
  for (const [before, { at, key, content }] of (props.inserts ?? []).toSorted((a, b) => a.at - b.at).entries()) {
    const cell = <td colSpan={shown.length}>{content}</td>
    lines.splice(
      at + before,
      0,
      <tr key={key} data-key={key}>
        {cell}
      </tr>,
    )
  }
  const exportable = props.exportable === true && sorted.length > 0
  const head = <Head columns={shown} sort={onSort === undefined ? ownSort : props.sort} onSort={onSort ?? setOwnSort} />
  return (
    <Frame table={props} width={shown.length} {...{ head, lines }}>
      {(Boolean(footer) || exportable || sorted.length > limit) && (
        <div className={css.footer}>
          {sorted.length > limit && (
            <Button variant="default" onClick={() => setLimit(limit + batch)}>
              {t('table.more', { n: Math.min(batch, sorted.length - limit) })}
            </Button>
          )}
          {footer}
          {exportable && <TableExport title={label} columns={columns} rows={sorted} />}
        </div>
      )}
    </Frame>
  )
}

type FrameProps<Row> = { table: Props<Row>; width: number; head: ReactNode; lines: ReactElement[]; children: ReactNode }

/** It is apart from `Table`, so that a change of its own state doesn't draw each row again. */
function Frame<Row>({ table, width, head, lines, children }: FrameProps<Row>) {
  const { label, rows, error, empty } = table
  const { t } = useWords()
  const [frame, setFrame] = useState<HTMLDivElement | null>(null)
  const keys = useRowKeys({ current: frame })
  useShortcuts(table.pageKeys === true ? keys : {})
  const body = useSteadyRows(frame, table.steady, lines, width)

  const problem = error !== null && error !== undefined && <ProblemNote error={error} />
  if (rows === undefined) return problem || <Reading />

  const data = Object.fromEntries(Object.entries(table).filter(([name]) => name.startsWith('data-')))
  const onKeyDown = (event: KeyboardEvent) => {
    const move = isInside(event) && table.ownKeys !== true ? shortcutFor(event.nativeEvent, keys) : undefined
    if (move === undefined || frame?.querySelector('[data-row]') === null) return
    event.preventDefault()
    move()
  }
  return (
    <>
      {problem}
      <div ref={setFrame} className={`${css.frame} ${table.className ?? ''}`} data-fixed={table.fixed} {...data}>
        {body.length === 0 ? (
          <div className={css.empty}>{empty ?? t('table.empty')}</div>
        ) : (
          <table className={css.table} aria-label={label} data-headless={table.hideHeader} onKeyDown={onKeyDown}>
            {head}
            <tbody>{body}</tbody>
          </table>
        )}
        {children}
      </div>
    </>
  )
}

type HeadProps<Row> = { columns: Column<Row>[]; sort: Sort | undefined; onSort: (sort: Sort) => void }

function Head<Row>({ columns, sort, onSort }: HeadProps<Row>) {
  const { t } = useWords()
  return (
    <thead>
      <tr>
        {columns.map(({ id, header, heading, kind, sortable, width, only }) => {
          const desc = sort?.column === id ? sort.desc : undefined
          const direction = desc === undefined ? undefined : desc ? 'descending' : 'ascending'
          return (
            <th
              key={id}
              scope="col"
              aria-sort={direction}
              data-kind={kind}
              data-only={only}
              style={{ width: width === 'fit' ? '1%' : (width ?? (kind === 'actions' ? '1%' : undefined)) }}
            >
              {sortable === undefined ? (
                <span className={kind === 'actions' ? 'visually-hidden' : undefined}>
                  {header === '' && kind === 'actions' ? t('table.actions') : (heading ?? header)}
                </span>
              ) : (
                <button
                  type="button"
                  title={t('table.sort')}
                  onClick={() => onSort({ column: id, desc: desc === undefined ? sortable === 'desc' : !desc })}
                >
                  {header}
                  {desc !== undefined && <Icon name={desc ? 'down' : 'up'} size={12} />}
                </button>
              )}
            </th>
          )
        })}
      </tr>
    </thead>
  )
}

type BodyRowProps<Row> = {
  table: Props<Row>
  shown: Column<Row>[]
  primary: Column<Row> | undefined
  row: Row
  index: number
}

function BodyRow<Row>({ table, shown, primary, row, index }: BodyRowProps<Row>) {
  const { tone, ...data } = table.rowProps?.(row, index) ?? {}
  const to = table.href?.(row)
  const opens =
    to !== undefined || (table.href === undefined && table.onOpen !== undefined && table.canOpen?.(row) !== false)
  const opener = { className: css.open, 'data-row': table.rowKey(row, index), onClick: () => table.onOpen?.(row) }
  const linked = (name: ReactNode) =>
    to === undefined ? (
      <button type="button" {...opener}>
        {name}
      </button>
    ) : (
      <Link to={to} {...opener}>
        {name}
      </Link>
    )
  return (
    <tr
      {...data}
      data-key={table.rowKey(row, index)}
      data-tone={tone}
      data-opens={opens || undefined}
      aria-current={tone === 'current' || undefined}
      onClick={opens ? openRow : undefined}
    >
      {shown.map((column) => {
        const isPrimary = column === primary
        const Cell = isPrimary ? 'th' : 'td'
        const content = cellContent(column, row, index)
        const detail = column.detail?.(row)
        return (
          <Cell
            key={column.id}
            scope={isPrimary ? 'row' : undefined}
            data-column={column.id}
            data-label={column.header}
            data-kind={column.kind}
            data-only={column.only}
            data-fit={column.width === 'fit' || undefined}
          >
            {isPrimary && opens ? linked(content) : content}
            {Boolean(detail) && <small>{detail}</small>}
          </Cell>
        )
      })}
    </tr>
  )
}

/** React also hands a component the events of the dialogs and menus that it has opened. Those aren't inside it. */
function isInside({ currentTarget, target }: MouseEvent | KeyboardEvent): boolean {
  return target instanceof Node && currentTarget.contains(target)
}

/** A click anywhere on a row opens it, unless it is on a control or ends a selection of text. */
function openRow(event: MouseEvent<HTMLElement>) {
  const onControl = event.target instanceof Element && event.target.closest('a, button, input, select, label, summary')
  if (!isInside(event) || onControl || getSelection()?.isCollapsed === false) return
  event.currentTarget.querySelector<HTMLElement>('[data-row]')?.click()
}

/** The shortcuts that move among the row links within an element. */
export function useRowKeys(within: RefObject<HTMLElement | null>) {
  const move = (step: number) => focusRow(within.current, step)
  return { j: () => move(1), k: () => move(-1), ArrowDown: () => move(1), ArrowUp: () => move(-1) }
}

/** Moves the focus to the next or the previous row link within an element. */
export function focusRow(within: HTMLElement | null, step: number) {
  const links = Array.from(within?.querySelectorAll<HTMLElement>('[data-row]') ?? [])
  const at = links.findIndex((link) => (link.closest('tr') ?? link).contains(document.activeElement))
  const first = step > 0 ? 0 : links.length - 1
  links[at === -1 ? first : Math.min(Math.max(at + step, 0), links.length - 1)]?.focus()
}
