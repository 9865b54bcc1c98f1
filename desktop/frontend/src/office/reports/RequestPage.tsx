// The province's clerk drops a template, ties its rows and columns to what is counted, and sends it. At an office
// the same steps make a form of its own, also of the attachment that the address names as ?from=REGISTER/ID/HASH.
import { Button, Checkbox, FileButton, NativeSelect, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useMemo, useRef, useState, type DragEvent, type ReactNode } from 'react'
import { Redirect } from 'wouter'
import { useSeat } from '../../base/api/seat'
import { useSendOnce } from '../../base/api/idempotency'
import { Tabs } from '../../base/ui/Tabs'
import { useApi } from '../../base/api/queries'
import { navigate } from '../../base/ui/router'
import { dayMs, readDay, readMoment, showDate, showDay, showMoment } from '../../base/format/time'
import { useKeptDraft, type FormDraft } from '../../base/drafts/useKeptDraft'
import { fingerprint } from '../../base/format/fingerprint'
import { useWords } from '../../base/i18n'
import { useNow } from '../../base/api/useNow'
import { CommunePicker } from '../../feature/network/CommunePicker'
import { useAtCentre } from '../../feature/network/level'
import { useJoined } from '../../feature/network/useJoined'
import { DateField } from '../../base/ui/DateField'
import { Form, FormDialog } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { AddedColumns } from './AddedColumns'
import { LineList } from './LineList'
import { Picker } from './Picker'
import { cellsOf, encoded, tally } from './queries'
import css from './reports.module.css'
import { Sheets } from './Sheets'
import { TrialTotal } from './TrialTotal'
import { Withheld } from './Withheld'
import { useAttachment } from './useAttachment'
import { nextWaiting, useTying, type Template } from './useTying'
import { type Report, type ReportCell, type ReportLine, type ReportOrder, type Tie, reportsCalls } from './calls'
import { reportsPaths } from './paths'
import { reportsTexts } from './texts'

export function RequestPage() {
  const { t } = useWords(reportsTexts)
  const now = useNow()
  const forget = useRef<() => void>(null)
  const files = useRef(0)
  const own = useSeat() !== 'province'
  const attached = useAttachment()
  const [chosen, setTemplate] = useState<Template>()
  const template = chosen ?? attached.template ?? null
  const read = useMutation({
    mutationFn: async (file: File) =>
      setTemplate({ id: ++files.current, name: file.name, workbook: await encoded(file, t) }),
  })
  const take = (file: File | null | undefined) => {
    if (file) read.mutate(file)
    forget.current?.()
  }
  const drop = (event: DragEvent) => {
    event.preventDefault()
    take(event.dataTransfer.files[0])
  }
  const choose = (
    <FileButton accept=".xlsx,.xls" resetRef={forget} onChange={take}>
      {(props) => (
        <Button variant={template ? 'default' : 'filled'} loading={read.isPending} {...props}>
          {t('reports.template')}
        </Button>
      )}
    </FileButton>
  )
  if (attached.made && !chosen) return <Redirect replace to={reportsPaths.report(attached.made.id)} />
  const error = read.error ?? (chosen ? null : attached.error)
  return (
    <div className={css.dropArea} onDrop={drop} onDragOver={(event) => event.preventDefault()}>
      <Page title={t(own ? 'reports.own.begin' : 'reports.request')} actions={choose} width="full" className={css.page}>
        {error !== null && <ProblemNote error={error} />}
        {attached.loading ? (
          <Reading />
        ) : template === null || now === null ? (
          <p className={css.drop}>{t('reports.drop')}</p>
        ) : (
          <Tying key={template.id} template={template} now={now} own={own} />
        )}
      </Page>
    </div>
  )
}

/** What the picker shows: a line that was asked for, the next one that waits after some line, or nothing. */
type Focus = { line: string; cell?: ReportCell } | { after: string | null } | null

/** What the clerk has changed. `period` is the last one that could be read from `days`. */
type Typing = {
  ties?: Tie[]
  title?: string
  days?: { from: string; to: string; due: string }
  period?: { from: string; to: string }
  disaster?: boolean
  communes?: string[]
}

function Tying({ template, now, own: atOffice }: { template: Template; now: number; own: boolean }) {
  const { t, label } = useWords(reportsTexts)
  const joined = useJoined(!atOffice).data ?? []
  const [picked, setPicked] = useState<string>()
  // No draft keeps a file, so this one is continued when the same file is chosen again.
  const contents = useMemo(() => fingerprint(template.workbook), [template])
  const [typing, setTyping, draft] = useKeptDraft<Typing>(
    {},
    { name: `report-request.${contents}`, title: t('reports.requestDraft', { file: template.name }) },
  )
  const set = (change: Typing) => setTyping((last) => ({ ...last, ...change }))
  const [focus, setFocus] = useState<Focus>({ after: null })
  // The centre has no records in which to try a tie.
  const commune = useAtCentre() || atOffice ? undefined : (picked ?? joined[0]?.code)
  const { page, ties, lines, error, counting, choose } = useTying(
    template,
    atOffice ? typing.period : commune === undefined ? undefined : { commune, ...typing.period },
    typing.ties,
    (changed) => set({ ties: changed }),
  )
  if (page?.tying === undefined) return error === null ? <Reading /> : <ProblemNote error={error} />
  const cells = cellsOf(page)
  const lineOf = (key: string | undefined) => lines.find(({ tie }) => tie.line === key)
  const clicked = focus !== null && 'line' in focus ? focus.cell : undefined
  const line =
    focus === null
      ? undefined
      : 'after' in focus
        ? nextWaiting(lines, focus.after)
        : (lineOf(focus.line) ?? (clicked && lineOfCell(clicked)))
  const idle = cells.find(({ ref, input }) => ref === clicked?.ref && input === undefined)
  const own = cells.filter(({ input }) => line !== undefined && input?.tie?.lines.includes(line.tie.line))
  const open = (ref: string) => {
    const cell = cells.find((other) => other.ref === ref)
    const keys = (cell?.input?.tie?.lines ?? []).toReversed()
    const row = lineOf(`row:${ref.replace(/[A-Z]+/, 'A')}`)?.tie.line
    const key = keys.find((other) => lineOf(other)?.waits) ?? row ?? keys.find(lineOf)
    if (cell) setFocus({ line: key ?? `cell:${ref}`, cell })
  }
  const counts = tally(page)
  const listed = lines.filter(
    ({ tie, table }) => tie.confirmed && tie.shows && !tie.hand && lineOf(table)?.tie.confirmed,
  ).length
  const waiting = lines.filter(({ waits }) => waits).length
  return (
    <>
      <div className={css.progress}>
        <p className={css.facts} role="status">
          {counts.all > 0 && <span>{t('reports.willFill', { n: counts.register, of: counts.all })}</span>}
          {listed > 0 && <span>{t('reports.tie.listed', { n: listed })}</span>}
          {waiting > 0 && <b>{t('reports.tie.waiting', { n: waiting })}</b>}
          {atOffice && (
            <span>{t('reports.own.trial', { from: showDate(page.tying.from), to: showDate(page.tying.to) })}</span>
          )}
        </p>
        {commune !== undefined && (
          <NativeSelect
            label={t('reports.tie.trialIn', { from: showDate(page.tying.from), to: showDate(page.tying.to) })}
            value={commune}
            data={joined.map(({ code, name }) => ({ value: code, label: name }))}
            onChange={(event) => setPicked(event.currentTarget.value)}
          />
        )}
      </div>
      {error !== null && <ProblemNote error={error} />}
      {page.tying.kept !== undefined && <Note tone="plain">{t('reports.tie.kept', { title: page.tying.kept })}</Note>}
      {!page.computable && <Note tone="plain">{t('reports.notComputed')}</Note>}
      <div className={css.columns} data-tying>
        <div className={css.side}>
          <Sheets
            blocks={page.blocks}
            chosen={clicked?.ref ?? null}
            marked={own.map(({ ref }) => ref)}
            reveal={clicked ? undefined : line?.tie.line}
            onChoose={open}
            anyCell
          />
          {!atOffice && <TrialTotal total={page.tying.total} />}
          <LineList lines={lines} current={line?.tie.line} onOpen={(key) => setFocus({ line: key })} />
        </div>
        <aside className={css.side}>
          {line && (
            <Picker
              line={line}
              inherited={line.axis === 'row' || line.axis === 'column' ? lineOf(line.table)?.tie.register : undefined}
              tying={page.tying}
              cells={own.filter(({ input }) =>
                input?.tie?.lines.every((key) => key === line.tie.line || !lineOf(key)?.waits),
              )}
              counting={counting}
              onChange={(tie) => {
                choose(tie)
                setFocus({ line: tie.line, ...(clicked && { cell: clicked }) })
              }}
              onConfirm={(tie) => {
                choose(tie)
                setFocus({ after: tie.line })
              }}
              onClose={() => setFocus(null)}
            >
              {clicked && (
                <LinesOfCell
                  cell={cells.find(({ ref }) => ref === clicked.ref) ?? clicked}
                  current={line}
                  onOpen={(key) => setFocus({ line: key, cell: clicked })}
                />
              )}
              {idle && (
                <Button
                  variant="default"
                  onClick={() => {
                    choose({ line: `cell:${idle.ref}`, type: 'amount' })
                    setFocus({ line: `cell:${idle.ref}`, cell: idle })
                  }}
                >
                  {t('totals.fillable', { cell: idle.ref.replace(/^\d+/, '') })}
                </Button>
              )}
            </Picker>
          )}
          <Withheld parts={page.withheld} asking />
          <Order
            template={template}
            report={
              atOffice
                ? { ...page.report, own: true, disaster: false, from: page.tying.from, to: page.tying.to }
                : page.report
            }
            ties={ties}
            waiting={waiting}
            now={now}
            {...{ typing, set, draft }}
          >
            {error !== null && <ProblemNote error={error} />}
            {(typing.disaster ?? page.report.disaster) && (
              <Note tone="wait" title={t('totals.casualties')}>
                {page.tying.casualties?.map((line) => (
                  <p key={line.en}>{label(line)}</p>
                ))}
                <p>{t('totals.casualtiesHint')}</p>
              </Note>
            )}
            <AddedColumns lines={lines} choose={choose} />
          </Order>
        </aside>
      </div>
    </>
  )
}

/** A cell as a line of its own, before the clerk has decided anything about it. */
const lineOfCell = ({ ref, input }: ReportCell): ReportLine => ({
  tie: { line: `cell:${ref}` },
  axis: 'cell',
  name: input?.name ?? ref,
  table: input?.tie?.lines[0] ?? '',
  shape: 'fixed',
  types: input ? [input.type] : [],
  chosen: false,
  waits: false,
  ...(input?.tie?.counts && { counts: input.tie.counts }),
  ...(input?.tie?.trial !== undefined && { trial: input.tie.trial }),
})

const axes = ['table', 'row', 'column', 'cell'] as const

/** Switches between the table, the row, the column and the cell itself, and says what they count together. */
function LinesOfCell(props: { cell: ReportCell; current: ReportLine; onOpen: (key: string) => void }) {
  const { t, label } = useWords(reportsTexts)
  const { cell, current, onOpen } = props
  const keys = cell.input?.tie?.lines ?? [...new Set([current.tie.line, `cell:${cell.ref}`])]
  const counts = cell.input?.tie?.counts
  const lines = new Map(
    axes.flatMap((axis) =>
      keys
        .filter((key) => key.startsWith(axis))
        .slice(0, 1)
        .map((key) => [axis, key] as const),
    ),
  )
  return (
    <div>
      <Tabs
        name={t('reports.tie.axes')}
        options={[...lines.keys()]}
        chosen={current.axis}
        words={(axis) => t(`reports.tie.axis.${axis}`)}
        choose={(axis) => onOpen(lines.get(axis) ?? current.tie.line)}
      />
      {counts && current.axis !== 'cell' && <small>{t('reports.tie.cellCounts', { counts: label(counts) })}</small>}
    </div>
  )
}

type OrderProps = {
  template: Template
  report: Report
  ties: Tie[]
  /** How many lines aren't confirmed. */
  waiting: number
  now: number
  typing: Typing
  set: (change: Typing) => void
  draft: FormDraft
  /** What she confirms before the form is sent. */
  children: ReactNode
}

function Order({ template, report, ties, waiting, now, typing, set, draft, children }: OrderProps) {
  const { name: file, workbook, source } = template
  const { own } = report
  const { t } = useWords(reportsTexts)
  const api = useApi(reportsCalls)
  const once = useSendOnce()
  const named = (day: string) => (day !== '' ? showDate(day) : report.disaster ? showDay(now) : '')
  const [firstDays] = useState({
    from: named(report.from),
    to: named(report.to),
    due: report.disaster ? showMoment(now + dayMs) : '',
  })
  const {
    title = (report.title || file.replace(/\.\w+$/, '')).slice(0, 300),
    days: typed = firstDays,
    disaster = report.disaster,
    communes = [],
  } = typing
  const [tried, setTried] = useState(false)
  const [confirming, setConfirming] = useState(false)
  const send = useMutation({
    mutationFn: (request: () => Promise<{ id: string }>) => request(),
    onSuccess: ({ id }) => {
      draft.saved()
      navigate(reportsPaths.report(id))
    },
  })
  const from = readDay(typed.from, now)
  const to = readDay(typed.to, now)
  const due = readMoment(typed.due, 'deadline', now)
  const dates = from !== null && to !== null && due !== null ? { from, to, due } : null
  const submit = () => {
    setTried(true)
    send.reset()
    if (!own) setConfirming(dates !== null)
    else if (from !== null && to !== null)
      send.mutate(() => api.addOwnForm({ workbook, ties, title, from, to, ...(source && { source }) }))
  }
  const request = (order: ReportOrder) => send.mutate(() => once(order, (key) => api.requestReport(order, key)))
  const type = (texts: typeof typed) => {
    const [first, last] = [readDay(texts.from, now), readDay(texts.to, now)]
    const isPeriod = first !== null && last !== null && first <= last
    set({ days: texts, ...(isPeriod && { period: { from: first, to: last } }) })
  }
  const date = (name: keyof typeof typed, value: string | null) => ({
    kind: name === 'due' ? ('deadline' as const) : ('day' as const),
    typed: typed[name],
    onType: (text: string) => type({ ...typed, [name]: text }),
    error: tried && value === null && t(name === 'due' ? 'reports.needMoment' : 'reports.needDay'),
  })
  return (
    <>
      <Form
        className={css.form}
        draft={draft}
        submitLabel={t(own ? 'reports.own.start' : 'reports.requestDo')}
        onSubmit={submit}
        {...(own && { mutation: send })}
      >
        <TextInput
          label={t('reports.name')}
          maxLength={300}
          value={title}
          onChange={(event) => set({ title: event.currentTarget.value })}
        />
        <DateField label={t('reports.from')} {...date('from', from)} />
        <DateField label={t('reports.to')} {...date('to', to)} />
        {!own && (
          <>
            <DateField label={t('reports.deadline')} {...date('due', due)} />
            <CommunePicker value={communes} onChange={(chosen) => set({ communes: chosen })} />
            <Checkbox
              label={t('reports.daily')}
              checked={disaster}
              onChange={(event) => set({ disaster: event.currentTarget.checked })}
            />
          </>
        )}
        {waiting > 0 && (
          <Note tone="wait">{t(own ? 'reports.own.unconfirmed' : 'reports.tie.unconfirmed', { n: waiting })}</Note>
        )}
        {!own && <small>{t('reports.tie.older')}</small>}
      </Form>
      {confirming && dates !== null && (
        <FormDialog
          size="xl"
          title={t('totals.confirm')}
          mutation={send}
          submitLabel={t('totals.confirmDo')}
          cancelLabel={t('app.close')}
          onClose={() => setConfirming(false)}
          onSubmit={() => request({ workbook, ties, title, ...dates, disaster, communes })}
        >
          <p>{t('totals.confirmHint')}</p>
          {children}
        </FormDialog>
      )}
    </>
  )
}
