// How a file's sheets and rows were read, for every importer. She can overrule all of it, and accepts what differs.
import { Button, Checkbox, NativeSelect, Radio, TextInput } from '@mantine/core'
import { useId, useState } from 'react'
import { capital } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { Table, type Column } from '../../base/ui/Table'
import css from './layout.module.css'
import type { Acceptance } from './useAcceptance'
import type { Layout, SheetChoice } from './calls'
import { importsTexts } from './texts'

type Sheet = Layout['sheets'][number]
type Row = Sheet['rows'][number]

type Props = {
  layout: Layout | undefined
  choices: SheetChoice[] | undefined
  /** `otherColumns` is set if the sheet or its headings have changed. */
  choose: (choices: SheetChoice[], otherColumns: boolean) => void
  /** Without it, the caller shows the layout's questions. */
  acceptance?: Acceptance
  /** The importer reads one sheet at a time. */
  oneSheet?: boolean
  disabled?: boolean
}

export function FileLayout({ layout, choices = [], choose, acceptance, oneSheet = false, disabled = false }: Props) {
  const { t, label } = useWords(importsTexts)
  const group = useId()
  if (layout === undefined) return null
  const { sheets, questions } = layout
  const choiceOf = ({ name }: Sheet): SheetChoice => choices.find((choice) => choice.name === name) ?? { name }
  const change = (to: SheetChoice, otherColumns: boolean) =>
    choose(oneSheet ? [{ ...to, take: true }] : [...choices.filter(({ name }) => name !== to.name), to], otherColumns)
  const visible = sheets.filter(({ hidden }) => hidden !== true)
  const takeAll = () =>
    choose(
      visible.map((sheet) => ({ ...choiceOf(sheet), take: true })),
      true,
    )
  const tick = (sheet: Sheet) => {
    const { name, hidden = false, left_out: why } = sheet
    const props = {
      label: t('layout.sheet', { name: name || '1' }),
      description: hidden ? t('layout.hidden') : why && t('layout.leftOut', { why: label(why) }),
      disabled: hidden,
      checked: why === undefined,
      onChange: () => change({ ...choiceOf(sheet), take: why !== undefined }, true),
    }
    return oneSheet ? <Radio name={group} {...props} /> : <Checkbox {...props} />
  }
  return (
    <fieldset className={css.layout} aria-label={t('layout.title')} disabled={disabled}>
      {acceptance && questions.length > 0 && (
        <Note tone="wait" title={t('layout.questions')} alert>
          {questions.map((question, i) => (
            <p key={i}>{`${capital(label(question))}.`}</p>
          ))}
          <p>{t('layout.questionsHint')}</p>
          <Checkbox mt="xs" label={t('layout.accept')} checked={acceptance.accepted} onChange={acceptance.toggle} />
        </Note>
      )}
      {sheets.map((sheet) => (
        <div key={sheet.name} className={css.sheet}>
          {(sheet.name !== '' || sheet.left_out !== undefined) && tick(sheet)}
          {sheet.rows.length > 0 && <SheetRows sheet={sheet} choice={choiceOf(sheet)} change={change} />}
        </div>
      ))}
      {!oneSheet && visible.filter((sheet) => sheet.left_out !== undefined).length > 2 && (
        <div>
          <Button variant="default" onClick={takeAll}>
            {t('layout.takeAll')}
          </Button>
        </div>
      )}
    </fieldset>
  )
}

type RowsProps = { sheet: Sheet; choice: SheetChoice; change: (to: SheetChoice, otherColumns: boolean) => void }

/** The rows are drawn only once they are wanted, because a workbook may have a sheet for each hamlet. */
function SheetRows(props: RowsProps) {
  const { t } = useWords(importsTexts)
  const [open, setOpen] = useState<boolean>()
  const { rows, left_out } = props.sheet
  if (open === undefined && left_out === undefined && rows.some(({ doubted }) => doubted === true)) setOpen(true)
  return (
    <>
      <Button variant="default" size="compact-sm" aria-expanded={open === true} onClick={() => setOpen(open !== true)}>
        {t('layout.rows')}
      </Button>
      {open === true && <Rows {...props} />}
    </>
  )
}

function Rows({ sheet, choice, change }: RowsProps) {
  const { t } = useWords(importsTexts)
  const { take_rows: taken = [], leave_rows: left = [], header, ...unchosen } = choice
  const isTaken = ({ number, kind }: Row) =>
    taken.includes(number) || ((kind === 'data' || kind === 'unstored') && !left.includes(number))
  const set = (rows: Row[], take: boolean) => {
    const numbers = rows.map(({ number }) => number)
    const next = (all: number[], add: boolean) => [...all.filter((n) => !numbers.includes(n)), ...(add ? numbers : [])]
    const inHeadings = numbers.some((number) => number <= sheet.header)
    change({ ...choice, take_rows: next(taken, take), leave_rows: next(left, !take) }, inHeadings)
  }
  const top = sheet.header === 0 ? 0 : (header ?? sheet.rows.find(({ kind }) => kind === 'heading')?.number ?? 0)
  const doubted = sheet.rows.filter((row) => row.doubted === true && isTaken(row))
  const showFrom = (typed: string) => {
    const from = /^\d{1,7}$/.test(typed) ? Number(typed) : 0
    if (from !== (choice.show_from ?? 0)) change({ ...choice, show_from: from }, false)
  }
  const columns: Column<Row>[] = [
    {
      id: 'take',
      header: t('layout.take'),
      width: 'fit',
      cell: (row) => (
        <Checkbox
          className={css.number}
          label={capital(t('sheets.row', { row: row.number }))}
          disabled={row.number < top || sheet.left_out !== undefined}
          checked={isTaken(row) && sheet.left_out === undefined}
          onChange={() => set([row], !isTaken(row))}
        />
      ),
    },
    { id: 'text', header: t('layout.text'), value: ({ text }) => text },
    {
      id: 'kind',
      header: t('layout.kind'),
      width: '22%',
      value: ({ kind }) => t(`layout.kinds.${kind}`),
      detail: (row) => row.doubted === true && t('layout.doubted'),
    },
  ]
  return (
    <>
      <div className={css.options}>
        <NativeSelect
          w={280}
          label={t('layout.header')}
          data={[
            ...(top === 0 ? [{ value: '0', label: t('layout.noHeader') }] : []),
            ...sheet.rows.map(({ number, text }) => ({ value: `${number}`, label: `${number}: ${text.slice(0, 60)}` })),
          ]}
          value={top}
          onChange={(event) => change({ ...unchosen, header: Number(event.currentTarget.value) }, true)}
        />
        {(sheet.more === true || choice.show_from !== undefined) && (
          <TextInput
            w={110}
            inputMode="numeric"
            label={t('layout.from')}
            defaultValue={choice.show_from}
            onBlur={(event) => showFrom(event.currentTarget.value)}
            onKeyDown={(event) => {
              if (event.key !== 'Enter') return
              event.preventDefault()
              showFrom(event.currentTarget.value)
            }}
          />
        )}
        {doubted.length > 1 && (
          <Button variant="default" onClick={() => set(doubted, false)}>
            {t('layout.leaveDoubted')}
          </Button>
        )}
        {(header !== undefined || taken.length + left.length > 0) && (
          <Button variant="default" onClick={() => change(unchosen, header !== undefined)}>
            {t('layout.reset')}
          </Button>
        )}
      </div>
      <div className={css.rows}>
        <Table
          label={t('layout.rows')}
          columns={columns}
          rows={sheet.rows}
          rowKey={({ number }) => number}
          rowProps={(row) => ({ tone: isTaken(row) ? undefined : 'muted', 'data-doubt': row.doubted })}
          footer={sheet.more === true && t('layout.more')}
        />
      </div>
    </>
  )
}
