// A workbook's tables as the clerk laid them out, with the cells to fill in.
import { Button } from '@mantine/core'
import { Fragment, useEffect, useRef, useState, type ClipboardEvent, type KeyboardEvent, type ReactNode } from 'react'
import { beforeLeaving } from '../../base/drafts/leaving'
import { useWords } from '../../base/i18n'
import { groupedValue, withSeparators } from './queries'
import css from './reports.module.css'
import type { ReportBlock, ReportCell, ReportPage } from './calls'
import { reportsTexts } from './texts'

type Handlers = {
  chosen: string | null
  onChoose: (ref: string) => void
  /** Left out: nothing can be typed. */
  onType?: ((cells: Record<string, string>) => Promise<unknown>) | undefined
  /** Cells that aren't inputs can be chosen too. */
  anyCell?: boolean
  /** Cells to point out: the line that is being tied, or those that fail a check. */
  marked?: string[] | undefined
  /** Numbers that aren't settled. Their cells show the range. */
  ranges?: ReportPage['ranges'] | undefined
  /** Chooses the rows that only the paper has. */
  paperOnly?: ((cells: ReportCell[]) => boolean) | undefined
  /** What stands below a cell's value. */
  below?: ((cell: ReportCell) => ReactNode) | undefined
}

type Props = Handlers & {
  blocks: ReportBlock[]
  /** Whenever this changes, the first marked cell is scrolled into view. */
  reveal?: string | undefined
  /** What the form lacks and how it counts, as its workbook says too. */
  notes?: string[] | null | undefined
  /** A last line that only the paper has. */
  footnote?: string | undefined
}

export function Sheets({ blocks, reveal, notes, footnote, ...handlers }: Props) {
  const frame = useRef<HTMLElement>(null)
  useEffect(() => {
    if (reveal !== undefined && matchMedia('(min-width: 901px)').matches)
      frame.current?.querySelector('[data-marked]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
  }, [reveal])
  const { t } = useWords(reportsTexts)
  const { onType } = handlers
  return (
    <section ref={frame} className={css.sheets} tabIndex={0} aria-label={t('reports.title')} data-sheets>
      {blocks.map(({ sheet, boxed, rows, next_row: next }, i) => (
        <Fragment key={i}>
          {i > 0 && sheet !== blocks[i - 1]?.sheet && <h2>{sheet}</h2>}
          {boxed ? <Table rows={rows} {...handlers} /> : <Lines rows={rows} {...handlers} />}
          {onType !== undefined && next !== undefined && (
            <div className={css.addRow}>
              <Button variant="subtle" onClick={() => void onType({ [next]: '' }).catch(shownAbove)}>
                {t('reports.addRow')}
              </Button>
            </div>
          )}
        </Fragment>
      ))}
      {notes && (
        <p lang="vi" className={css.notes}>
          {notes.join(' ')}
        </p>
      )}
      {footnote && <p className={css.onPaper}>{footnote}</p>}
    </section>
  )
}

/** The page says what went wrong, and what was typed stays in its cell. */
const shownAbove = () => undefined

function lookOf({ input, sum, blocked }: ReportCell) {
  if (input?.tie !== undefined) return input.origin === 'register' ? 'tied' : input.tie.counts ? 'proposed' : undefined
  return input?.origin ?? (sum === true ? 'sum' : blocked === true ? 'blocked' : undefined)
}

const isAmount = ({ amount, sum, words }: ReportCell) => amount === true || (sum === true && words !== true)

const looks = (cell: ReportCell, { chosen, marked, ranges }: Handlers) => ({
  title: cell.text === unknown ? unknown : undefined,
  'data-cell': cell.ref,
  'data-look': lookOf(cell),
  'data-marked': marked?.includes(cell.ref) || ranges?.some(({ ref }) => ref === cell.ref) || undefined,
  'data-kind': cell.input?.kind,
  'data-bold': cell.bold,
  'data-words': cell.words,
  'data-chosen': cell.ref === chosen || undefined,
})

function Table({ rows, ...handlers }: Handlers & Pick<ReportBlock, 'rows'>) {
  const amounts = new Set(rows.flatMap(({ cells }) => cells.filter(isAmount).map(({ ref }) => columnOf(ref))))
  const inAmounts = ({ ref, cols }: ReportCell) => (cols === 1 && amounts.has(columnOf(ref))) || undefined
  return (
    <table>
      <tbody>
        {rows.map(({ cells }, i) => (
          <tr key={cells[0]?.ref ?? i} className={handlers.paperOnly?.(cells) ? css.onPaper : undefined}>
            {cells.map((cell) =>
              cell.head === true && cell.text !== '' ? (
                <th key={cell.ref} rowSpan={cell.rows} colSpan={cell.cols} scope="col" data-amount={inAmounts(cell)}>
                  {cell.text}
                </th>
              ) : (
                <td
                  key={cell.ref}
                  rowSpan={cell.rows}
                  colSpan={cell.cols}
                  data-amount={inAmounts(cell)}
                  {...looks(cell, handlers)}
                >
                  <Content cell={cell} {...handlers} />
                  {handlers.below?.(cell)}
                </td>
              ),
            )}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function Lines({ rows, ...handlers }: Handlers & Pick<ReportBlock, 'rows'>) {
  return rows.map(({ cells }, i) => (
    <div key={i} className={`${css.line} ${handlers.paperOnly?.(cells) ? css.onPaper : ''}`}>
      {cells.map((cell) => (
        <div key={cell.ref} style={{ flexGrow: cell.cols }} {...looks(cell, handlers)}>
          <Content cell={cell} {...handlers} anyCell={false} />
          {handlers.below?.(cell)}
        </div>
      ))}
    </div>
  ))
}

/** The node's text for a number of which nothing is known. A dash in its place would read as 0. */
const unknown = 'chưa có số'

/** On paper, dots would be a blank to fill in. */
const unknownMark = (
  <>
    <span className={css.onScreen}>…</span>
    <span className={css.onPaper}>{unknown}</span>
  </>
)

function Content({ cell, onChoose, onType, ranges, anyCell = false }: Handlers & { cell: ReportCell }) {
  const { t, label } = useWords(reportsTexts)
  const [typed, setTyped] = useState<string | null>(null)
  const [focused, setFocused] = useState(false)
  const { input, ref } = cell
  const range = ranges?.find((one) => one.ref === ref)
  const written = isAmount(cell) ? withSeparators(cell.text) : cell.text
  const shown = range ? t('reports.storm.range', range) : cell.text === unknown ? unknownMark : written
  // The report keeps a cell when the focus leaves it, which a reload or a lock doesn't wait for.
  useEffect(() => {
    if (typed === null) return
    return beforeLeaving(() => void onType?.({ [ref]: typed }).catch(shownAbove))
  }, [typed, ref, onType])
  if (input === undefined && (!anyCell || cell.sum === true))
    return (
      <span>
        {anyCell ? 'Σ' : shown}
        {cell.unknown && (
          <small className={css.unknownPart}>{t('reports.unknownPart', { n: cell.unknown, lng: 'vi' })}</small>
        )}
      </span>
    )
  if (input === undefined || onType === undefined) {
    const trial = input?.kind === 'number' || input?.kind === 'rate' ? input.tie?.trial : undefined
    const text = trial !== undefined ? withSeparators(trial) : cell.text === '' && lookOf(cell) === 'tied' ? '✓' : shown
    return (
      <button
        type="button"
        name={ref}
        aria-label={`${input?.name ?? ref} ${typeof text === 'string' ? text : unknown}`}
        onClick={() => onChoose(ref)}
        onKeyDown={move}
      >
        {text}
      </button>
    )
  }
  // A number is edited without its separators, since 488.000 with one more digit would be a fraction.
  const grouped = groupedValue(cell)
  const keep = (value: string) =>
    void onType({ [ref]: value }).then(() => setTyped((now) => (now === value ? null : now)), shownAbove)
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    if (event.key === 'Enter' && typed === null && input.origin === 'last' && !range) keep(input.value) // confirms it
    if (input.choices === undefined || event.key === 'Enter') move(event)
    if (event.key === 'Enter' && typed !== null && document.activeElement === event.currentTarget) keep(typed)
  }
  const onPaste = (event: ClipboardEvent<HTMLElement>) => {
    const text = event.clipboardData.getData('text').replace(/\r?\n$/, '')
    if (!/[\t\n]/.test(text) || event.currentTarget.closest('td') === null) return
    event.preventDefault()
    setTyped(null)
    void onType(spread(text, event.currentTarget)).catch(shownAbove)
  }
  return (
    <>
      {cell.text !== '' && input.kind === 'text' && cell.text !== input.value && <span>{input.name}</span>}
      <input
        name={ref}
        aria-label={input.name}
        aria-invalid={input.fault !== undefined}
        title={input.fault && label(input.fault)}
        autoComplete="off"
        size={1}
        list={input.choices ? `choices-${ref}` : undefined}
        style={{ minWidth: `${Math.min(Math.max(grouped.length + 3, input.kind === 'text' ? 14 : 6), 40)}ch` }}
        value={typed ?? (focused ? input.value : grouped)}
        onChange={(event) => setTyped(event.currentTarget.value)}
        onFocus={(event) => {
          setFocused(true)
          event.currentTarget.value = typed ?? input.value // Changing it later would drop the selection.
          event.currentTarget.select()
          onChoose(ref)
        }}
        onBlur={() => {
          setFocused(false)
          if (typed !== null) keep(typed)
        }}
        onKeyDown={onKeyDown}
        onPaste={onPaste}
      />
      {input.choices && (
        <datalist id={`choices-${ref}`}>
          {input.choices.map((choice) => (
            <option key={choice} value={choice} />
          ))}
        </datalist>
      )}
    </>
  )
}

const columnOf = (ref: string | null) => /^\d*[A-Z]+/.exec(ref ?? '')?.[0]

const steps: Record<string, number> = { ArrowUp: -1, ArrowLeft: -1, ArrowDown: 1, ArrowRight: 1, Enter: 1 }

/** Enter and the arrows move as in Excel; left and right only while the whole value is selected. */
function move(event: KeyboardEvent<HTMLElement>) {
  const { key, currentTarget: own } = event
  const step = steps[key]
  const sideways = key === 'ArrowLeft' || key === 'ArrowRight'
  const busy =
    own instanceof HTMLInputElement
      ? sideways && (own.selectionStart !== 0 || own.selectionEnd !== own.value.length)
      : key === 'Enter'
  if (step === undefined || busy || event.nativeEvent.isComposing) return
  const all = [...(own.closest('[data-sheets]')?.querySelectorAll<HTMLElement>('[name]') ?? [])]
  const line = sideways
    ? all
    : all.filter((other) => columnOf(other.getAttribute('name')) === columnOf(own.getAttribute('name')))
  const next = line[line.indexOf(own) + step] ?? all[all.indexOf(own) + step]
  event.preventDefault()
  next?.focus()
}

/** Lays cells copied in Excel over the table, from one cell on. What falls on a sum or a label is left out. */
function spread(text: string, from: HTMLElement): Record<string, string> {
  const cells: Record<string, string> = {}
  let row: Element | null = from.closest('tr')
  for (const line of text.split(/\r?\n/)) {
    let cell =
      [...(row?.children ?? [])].find(
        (td) => columnOf(td.getAttribute('data-cell')) === columnOf(from.getAttribute('name')),
      ) ?? null
    for (const value of line.split('\t')) {
      const name = cell?.querySelector('input')?.name
      if (name !== undefined) cells[name] = value
      cell = cell?.nextElementSibling ?? null
    }
    row = row?.nextElementSibling ?? null
  }
  return cells
}
