// The province's clerk drops a template, sees how it was understood, corrects that, and sends it.
import { Button, Checkbox, FileButton, NativeSelect, Select, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useRef, useState, type DragEvent } from 'react'
import { useSendOnce } from '../api/idempotency'
import { useApi, useSchema } from '../api/queries'
import type { ReportCell, ReportPage, ReportOrder } from '../api/reports'
import { navigate, paths } from '../app/router'
import { dayMs, readDay, readMoment, showDate, showDay, showMoment } from '../format/time'
import { useWords } from '../i18n'
import { useNow } from '../node/useNow'
import { CommunePicker } from '../province/CommunePicker'
import { DateField } from '../ui/DateField'
import { Form } from '../ui/Form'
import { Note } from '../ui/Note'
import { Page } from '../ui/Page'
import { ProblemNote } from '../ui/ProblemNote'
import { cellsOf, encoded, tally } from './queries'
import css from './reports.module.css'
import { Sheets } from './Sheets'

type Marks = Record<string, string>
type Template = { file: File; workbook: string; marks: Marks; page: ReportPage }

export function RequestPage() {
  const { t } = useWords()
  const api = useApi()
  const now = useNow()
  const forget = useRef<() => void>(null)
  const [template, setTemplate] = useState<Template | null>(null)
  const [chosen, setChosen] = useState<string | null>(null)
  const read = useMutation({
    scope: { id: 'template' },
    mutationFn: async ({ file, marks }: Pick<Template, 'file' | 'marks'>) => {
      const workbook = file === template?.file ? template.workbook : await encoded(file, t)
      setTemplate({ file, workbook, marks, page: await api.previewReport({ workbook, marks }) })
    },
  })
  const take = (file: File | null | undefined) => {
    if (file) read.mutate({ file, marks: {} })
    forget.current?.()
  }
  const drop = (event: DragEvent) => {
    event.preventDefault()
    take(event.dataTransfer.files[0])
  }
  const counts = template && tally(template.page)
  const cell = template && cellsOf(template.page).find(({ ref }) => ref === chosen)
  const choose = (
    <FileButton accept=".xlsx,.xls" resetRef={forget} onChange={take}>
      {(props) => (
        <Button variant={template ? 'default' : 'filled'} loading={read.isPending} {...props}>
          {t('reports.template')}
        </Button>
      )}
    </FileButton>
  )
  return (
    <div className={css.dropArea} onDrop={drop} onDragOver={(event) => event.preventDefault()}>
      <Page
        title={t('reports.request')}
        lead={counts && t('reports.willFill', { n: counts.register, of: counts.all })}
        actions={choose}
        width="full"
        className={css.page}
      >
        {read.isError && <ProblemNote error={read.error} />}
        {template?.page.computable === false && <Note tone="plain">{t('reports.notComputed')}</Note>}
        {template === null || now === null ? (
          <p className={css.drop}>{t('reports.drop')}</p>
        ) : (
          <div className={css.columns}>
            <Sheets blocks={template.page.blocks} chosen={chosen} onChoose={setChosen} anyCell />
            <aside className={css.side}>
              {cell && (
                <Correction
                  cell={cell}
                  marks={template.marks}
                  onChange={(marks) => read.mutate({ file: template.file, marks })}
                />
              )}
              <Order key={template.workbook} template={template} now={now} />
            </aside>
          </div>
        )}
      </Page>{' '}
    </div>
  )
}

const kinds = [
  ['', 'markAuto'],
  ['number', 'markNumber'],
  ['rate', 'markRate'],
  ['text', 'markText'],
  ['fixed', 'markFixed'],
] as const

function Correction({
  cell: { ref, input },
  marks,
  onChange,
}: {
  cell: ReportCell
  marks: Marks
  onChange: (marks: Marks) => void
}) {
  const { t, label } = useWords()
  const figures = useSchema().data?.code_lists['ChiSo']?.items ?? []
  const { [ref]: mark = '', ...others } = marks
  const [kind = '', figure = null] = mark.split(':')
  const set = (to: string) => onChange(to === '' ? others : { ...others, [ref]: to })
  return (
    <div className={css.form}>
      <div>
        <h2>{input?.name ?? ref}</h2>
        <small>{input?.counts ? label(input.counts) : t(input ? 'reports.keyHand' : 'reports.markFixed')}</small>
      </div>
      <NativeSelect
        label={t('reports.mark')}
        value={kind}
        data={kinds.map(([value, name]) => ({ value, label: t(`reports.${name}`) }))}
        onChange={(event) => set(event.currentTarget.value)}
      />
      {(kind === 'number' || kind === 'rate') && (
        <Select
          label={t('reports.figure')}
          placeholder={t('reports.noFigure')}
          searchable
          allowDeselect
          value={figure}
          data={figures.map((item) => ({ value: item.code, label: label(item.label) }))}
          onChange={(code) => set(code === null ? kind : `${kind}:${code}`)}
        />
      )}
    </div>
  )
}

function Order({ template: { file, workbook, marks, page }, now }: { template: Template; now: number }) {
  const { t } = useWords()
  const api = useApi()
  const once = useSendOnce()
  const { report } = page
  const named = (day: string) => (day !== '' ? showDate(day) : report.disaster ? showDay(now) : '')
  const [title, setTitle] = useState((report.title || file.name.replace(/\.\w+$/, '')).slice(0, 300))
  const [typed, setTyped] = useState({
    from: named(report.from),
    to: named(report.to),
    due: report.disaster ? showMoment(now + dayMs) : '',
  })
  const [disaster, setDisaster] = useState(report.disaster)
  const [communes, setCommunes] = useState<string[]>([])
  const [tried, setTried] = useState(false)
  const send = useMutation({
    mutationFn: (order: ReportOrder) => once(order, (key) => api.requestReport(order, key)),
    onSuccess: ({ id }) => navigate(paths.report(id)),
  })
  const from = readDay(typed.from, now)
  const to = readDay(typed.to, now)
  const due = readMoment(typed.due, 'deadline', now)
  const submit = () => {
    setTried(true)
    if (from !== null && to !== null && due !== null)
      send.mutate({ workbook, marks, title, from, to, due, disaster, communes })
  }
  const date = (name: keyof typeof typed, value: string | null) => ({
    kind: name === 'due' ? ('deadline' as const) : ('day' as const),
    typed: typed[name],
    onType: (text: string) => setTyped({ ...typed, [name]: text }),
    error: tried && value === null && t(name === 'due' ? 'reports.needMoment' : 'reports.needDay'),
  })
  return (
    <Form className={css.form} mutation={send} submitLabel={t('reports.requestDo')} onSubmit={submit}>
      <TextInput
        label={t('reports.name')}
        maxLength={300}
        value={title}
        onChange={(event) => setTitle(event.currentTarget.value)}
      />
      <DateField label={t('reports.from')} {...date('from', from)} />
      <DateField label={t('reports.to')} {...date('to', to)} />
      <DateField label={t('reports.deadline')} {...date('due', due)} />
      <CommunePicker value={communes} onChange={setCommunes} />
      <Checkbox
        label={t('reports.daily')}
        checked={disaster}
        onChange={(event) => setDisaster(event.currentTarget.checked)}
      />
    </Form>
  )
}
