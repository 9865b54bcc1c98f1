// One hand-out: what needs a look, who is unpaid, and the totals.
import { Button, NativeSelect } from '@mantine/core'
import { useState } from 'react'
import { useApi, useRights } from '../../../base/api/queries'
import { hasTyped } from '../../../base/format/fold'
import { showCount } from '../../../base/format/number'
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { ExportMenu, type Offer } from '../../../base/ui/ExportMenu'
import { MoreMenu } from '../../../base/ui/MoreMenu'
import { Note } from '../../../base/ui/Note'
import { Page } from '../../../base/ui/Page'
import { PrintOnce } from '../../../base/ui/Paper'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Table, type Column } from '../../../base/ui/Table'
import { SearchBox } from '../../../feature/list/SearchBox'
import { useSelection } from '../../../feature/list/useSelection'
import { benefitsFirstTexts } from '../benefits/texts.first'
import { isUnpaid, showAmount, ticksOf } from './amounts'
import { seen, useAct, type Handout, type Row } from './calls'
import { AddDialog, ClosingDialog, FilesDialog } from './dialogs'
import css from './handouts.module.css'
import { handoutsPaths } from './paths'
import { RowDialog } from './RowDialog'
import { Sheets, toTable } from './Sheets'
import { handoutsTexts } from './texts'

type Line = Row & { title: string; hamlet: string }

const tabs = ['review', 'unpaid', 'paid', 'rows'] as const
const gapKinds = ['unlisted', 'unplaced', 'unknown'] as const
const holds = {
  review: (row: Row) => row.warnings !== undefined,
  unpaid: isUnpaid,
  paid: (row: Row) => ticksOf(row).length > 0,
  rows: () => true,
}
const isTickedTwice = (row: Row) => row.warnings?.includes('ticked_twice') === true
const lacksSigner = (row: Row) =>
  (row.status === 'died' && row.receiver === undefined) ||
  row.warnings?.some((kind) => ['died', 'left', 'unlisted', 'casualty'].includes(kind)) === true
const isKeepable = (row: Row) => row.warnings?.some((kind) => !['ticked_twice', 'changed_apart'].includes(kind))

export function OneHandout({ handout }: { handout: Handout }) {
  const { t, language } = useWords(handoutsTexts, benefitsFirstTexts)
  const api = useApi()
  const writes = useRights().may('write')
  const [tab, setTab] = useState(() => tabs.find((name) => handout.totals[name] > 0) ?? 'rows')
  const [place, setPlace] = useState('all')
  const [typed, setTyped] = useState('')
  const [selected, select] = useState<string[]>([])
  const [opened, setOpened] = useState('')
  const [dialog, setDialog] = useState<'add' | 'files' | 'closing' | 'print' | null>(null)
  const act = useAct(handout, () => select([]))
  const hamlet = handout.hamlets.find(({ code }) => `:${code}` === place)
  const hamlets = hamlet ? [hamlet] : handout.hamlets
  const { gaps } = handout
  const { totals } = hamlet ?? handout
  const all = hamlets.flatMap(({ name, rows }) =>
    rows.map((row): Line => ({ ...row, title: row.name || t('handouts.erased'), hamlet: name })),
  )
  // A name is looked for in every tab, since she doesn't know whether it was paid.
  const shown = all.filter((row) =>
    typed === '' ? holds[tab](row) : hasTyped(`${row.title} ${row.born} ${row.hamlet} ${row.receiver ?? ''}`, typed),
  )
  const chosen = shown.filter(({ id }) => selected.includes(id))
  const boxes = useSelection(shown, { selected, select }, Infinity)
  const row = all.find(({ id }) => id === opened)
  const close = () => setDialog(null)
  const show = (name: typeof tab) => {
    setTab(name)
    setTyped('')
  }
  const sums = {
    review: t(handout.closed ? 'handouts.afterClosing' : 'handouts.beforeClosing'),
    unpaid: showAmount(handout, language, totals.left),
    paid: showAmount(handout, language, totals.low, totals.high),
    rows: showAmount(handout, language, totals.planned),
  }
  const mayPay = (line: Row) => !handout.closed && isUnpaid(line)
  const forChosen = (action: 'pay' | 'one' | 'two' | 'keep', applies: (line: Row) => boolean | undefined) => {
    const rows = chosen.filter(applies)
    return (
      rows.length > 0 && (
        <Button variant="default" disabled={act.isPending} onClick={() => act.mutate({ action, rows: seen(rows) })}>
          {t(`handouts.chosen.${action}`, { n: rows.length })}
        </Button>
      )
    )
  }
  const stateOf = (line: Line) => {
    const names = [...new Set(ticksOf(line).map(({ officer }) => officer))].join(', ')
    const warnings = (line.warnings ?? []).map((kind) => t(`handouts.warning.${kind}`, { names }))
    if (warnings.length > 0) return <span className={css.warning}>{warnings.join(' · ')}</span>
    const paid = `${t('handouts.pay')} ${showAmount(handout, language, line.low)}`
    return dotted(line.removed === true && t('handouts.entry.removed'), names && paid, names)
  }
  const stepOf = (line: Line) => {
    const [warning] = line.warnings ?? []
    if (warning === undefined && !mayPay(line)) return null
    const needsLook = warning !== undefined || lacksSigner(line)
    const look = isTickedTwice(line) ? 'compare' : lacksSigner(line) && isUnpaid(line) ? 'chooseReceiver' : 'look'
    const run = () => (needsLook ? setOpened(line.id) : act.mutate({ action: 'pay', rows: seen([line]) }))
    // The next row may move under the pointer, so the second half of a double click does nothing.
    return (
      <Button variant="default" size="xs" onClick={({ detail }) => detail <= 1 && run()}>
        {t(`handouts.${needsLook ? look : 'pay'}`)}
      </Button>
    )
  }
  const columns: Column<Line>[] = [
    {
      id: 'name',
      header: t(handout.people ? 'benefits.person' : 'handouts.head'),
      value: ({ title }) => title,
      detail: ({ receiver }) => receiver && t('handouts.receivedBy', { name: receiver }),
    },
    { id: 'born', header: t('handouts.born'), value: ({ born }) => born },
    { id: 'hamlet', header: t('handouts.hamlet'), value: (line) => line.hamlet },
    { id: 'due', header: t('handouts.due'), kind: 'number', value: ({ due }) => showAmount(handout, language, due) },
    { id: 'state', header: t('handouts.state'), cell: stateOf },
  ]
  const step: Column<Line> = { id: 'step', header: t('benefits.actions'), kind: 'actions', cell: stepOf }
  const title = handout.title || t('handouts.erased')
  const make: Offer['make'] = (format, watch) =>
    api.exportTable({ ...toTable({ handout, hamlets }), title: title.slice(0, 100), format }, watch)
  const more = [
    ...(writes && !handout.closed ? [{ label: t('handouts.add'), run: () => setDialog('add') }] : []),
    { label: t('handouts.files'), run: () => setDialog('files') },
    ...(writes
      ? [{ label: t(`handouts.${handout.closed ? 'reopen' : 'close'}`), run: () => setDialog('closing') }]
      : []),
  ]
  const toRows = () => document.querySelector<HTMLElement>('main [data-row]')?.focus()
  return (
    <Page
      title={title}
      tabTitle={t('benefits.tab.handouts')}
      {...(handout.closed && { subtitle: t('handouts.closed') })}
      back={{ to: handoutsPaths.handouts, label: t('benefits.tab.handouts') }}
      width="full"
      search={<SearchBox text={typed} onText={setTyped} toRows={toRows} />}
      actions={
        <>
          <Button variant="default" onClick={() => setDialog('print')}>
            {t('handouts.print')}
          </Button>
          <ExportMenu title={title} offers={[{ name: t('sheets.thisList'), make }]} scope={hamlet?.name} />
          <MoreMenu actions={more} />
        </>
      }
    >
      {gaps && (
        <Note tone="wait">
          {t('handouts.gaps.lead', {
            reasons: dotted(...gapKinds.map((kind) => gaps[kind] > 0 && t(`handouts.gaps.${kind}`, { n: gaps[kind] }))),
          })}
        </Note>
      )}
      <div className={css.figures}>
        {tabs.map((name) => (
          <button key={name} type="button" aria-pressed={name === tab && typed === ''} onClick={() => show(name)}>
            {t(`handouts.tab.${name}`)}{' '}
            <b data-waits={(name === 'review' && totals.review > 0) || undefined}>
              {showCount(totals[name], language)}
            </b>{' '}
            <span>{sums[name]}</span>
          </button>
        ))}
      </div>
      <div className={css.bar}>
        <NativeSelect
          aria-label={t('handouts.hamlet')}
          value={place}
          onChange={(event) => setPlace(event.currentTarget.value)}
          data={[
            { value: 'all', label: t('handouts.allHamlets') },
            ...handout.hamlets.map(({ code, name }) => ({ value: `:${code}`, label: name || t('handouts.noHamlet') })),
          ]}
        />
        {forChosen('pay', (line) => mayPay(line) && !lacksSigner(line))}
        {forChosen('one', isTickedTwice)}
        {forChosen('two', isTickedTwice)}
        {forChosen('keep', isKeepable)}
      </div>
      {act.error !== null && <ProblemNote error={act.error} />}
      <Table
        pageKeys
        steady={`${tab} ${place} ${typed}`}
        label={t('benefits.tab.handouts')}
        columns={writes ? [boxes, ...columns, step] : columns}
        rows={shown}
        rowKey={({ id }) => id}
        rowProps={({ removed }) => ({ tone: removed === true ? 'muted' : undefined })}
        onOpen={({ id }) => setOpened(id)}
        empty={t('handouts.noRows')}
      />
      {row && <RowDialog handout={handout} row={row} writes={writes} close={() => setOpened('')} />}
      {dialog === 'add' && <AddDialog handout={handout} close={close} />}
      {dialog === 'files' && <FilesDialog handout={handout} first={hamlet?.code} writes={writes} close={close} />}
      {dialog === 'closing' && <ClosingDialog handout={handout} close={close} />}
      {dialog === 'print' && (
        <PrintOnce onPrinted={close}>
          <Sheets handout={handout} hamlets={hamlets} />
        </PrintOnce>
      )}
    </Page>
  )
}
