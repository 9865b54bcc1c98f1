// The households that one disaster has hit. They offer its report their numbers, and can start a hand-out.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useReadOnly } from '../../../base/api/queries'
import type { Schema } from '../../../base/api/types'
import { chosenDraft } from '../../../base/drafts/choice'
import { draftsKey } from '../../../base/drafts/useKeptDraft'
import { hasTyped } from '../../../base/format/fold'
import { showCount } from '../../../base/format/number'
import { dotted } from '../../../base/format/text'
import { showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { toExport } from '../../../base/ui/columns'
import { ExportMenu, type Offer } from '../../../base/ui/ExportMenu'
import { Note } from '../../../base/ui/Note'
import { Loaded, Page } from '../../../base/ui/Page'
import { Link, navigate, paths } from '../../../base/ui/router'
import { Table, type Column } from '../../../base/ui/Table'
import { SearchBox } from '../../../feature/list/SearchBox'
import { useSelection } from '../../../feature/list/useSelection'
import { Unreported } from '../Disasters'
import { DamageDialog } from './DamageDialog'
import { PickDialog } from './PickDialog'
import { damageFields, damages, sumOf, useTexts, type Pack } from './relief'
import css from './relief.module.css'
import { MakeButton } from '../../people/handouts/MakeButton'
import { type AffectedHousehold, type ReliefList, reportsCalls } from '../calls'
import { inboxPaths } from '../../registers/inbox/paths'
import { reportsPaths } from '../paths'
import { batchTexts } from '../../registers/batch/texts'
import { reportsFirstTexts } from '../texts.first'
import { benefitsTexts } from '../../people/benefits/texts'
import { reliefTexts } from './texts'

export function ReliefPage({ schema, id }: { schema: Schema; id: string }) {
  const { t } = useWords(reliefTexts, reportsFirstTexts, benefitsTexts)
  const api = useApi(reportsCalls)
  const collection = schema.collections.find((known) => known.id === damages)
  const query = useQuery({
    queryKey: ['records', damages, 'relief', id],
    queryFn: () => api.reliefList(id),
    enabled: collection !== undefined,
  })
  const back = { to: reportsPaths.report(id), label: t('reports.disaster') }
  if (collection === undefined) return <Page title={t('relief.title')} lead={t('benefits.noRight')} back={back} />
  return <Loaded query={query}>{(list) => <Households pack={{ schema, collection }} list={list} report={id} />}</Loaded>
}

type Row = AffectedHousehold & { title: string }

function Households({ pack, list, report }: { pack: Pack; list: ReliefList; report: string }) {
  const { t, language } = useWords(batchTexts, reliefTexts, reportsFirstTexts)
  const api = useApi()
  const { text, describe } = useTexts(pack)
  const writes = !useReadOnly(pack.collection)
  const [typed, setTyped] = useState('')
  const [selected, select] = useState<string[]>([])
  const [editing, setEditing] = useState<Row[] | null>(null)
  const [picking, setPicking] = useState(false)
  const all = list.households.map((home) => ({ ...home, title: text(home, 'ChuHo') || t('relief.erased') }))
  useChosenDraft(list.day, all, setEditing)
  const shown = all.filter((row) => hasTyped(`${row.title} ${row.hamlet} ${describe(row, damageFields)}`, typed))
  const chosen = all.filter(({ id }) => selected.includes(id))
  const leaving = chosen.length > 0 ? chosen : all
  const columns = useColumns(pack)
  const boxes = useSelection(shown, { selected, select }, Infinity)
  const title = t('relief.title')
  const make: Offer['make'] = (format, watch) =>
    api.exportTable({ ...toExport(leaving, columns), title, format }, watch)
  const differing = all.filter((row) => row.differing).length
  const money = showCount(sumOf(all, 'HoTro'), language)
  const actions = (
    <>
      {all.length > 0 && (
        <ExportMenu
          title={title}
          offers={[{ name: t('sheets.thisList'), make }]}
          scope={chosen.length > 0 ? t('relief.only', { n: chosen.length }) : undefined}
        />
      )}
      {writes && (
        <MakeButton
          list={{ from: damages, report, only: chosen.map(({ id }) => id) }}
          n={leaving.length}
          hasStored={leaving.some(({ values }) => Boolean(values.HoTro) || Boolean(values.Gao))}
        />
      )}
      {writes && (
        <Button variant="default" onClick={() => setEditing([])}>
          {t('relief.type')}
        </Button>
      )}
      {writes && <Button onClick={() => setPicking(true)}>{t('relief.pick')}</Button>}
    </>
  )
  return (
    <Page
      title={title}
      lead={t('relief.lead', { day: showDate(list.day), n: all.length, money })}
      back={{ to: reportsPaths.report(report), label: t('reports.disaster') }}
      actions={actions}
      width="full"
    >
      <Unreported id={report} />
      {differing > 0 && <Note tone="wait">{t('relief.differing', { n: differing })}</Note>}
      {list.strays > 0 && (
        <Note tone="plain">
          <Link to={paths.list(damages)}>{t('relief.strays', { n: list.strays })}</Link>
        </Note>
      )}
      <div className={css.bar}>
        <SearchBox
          text={typed}
          onText={setTyped}
          toRows={() => document.querySelector<HTMLElement>('main [data-row]')?.focus()}
        />
        {chosen.length > 0 && writes && (
          <Button onClick={() => setEditing(chosen)}>{t('relief.editChosen', { n: chosen.length })}</Button>
        )}
        {chosen.length > 0 && (
          <Button variant="subtle" onClick={() => select([])}>
            {t('batch.clear')}
          </Button>
        )}
      </div>
      <Table
        pageKeys
        label={title}
        columns={[boxes, ...columns]}
        rows={shown}
        rowKey={({ id }) => id}
        rowProps={(row) => ({ tone: (row.differing ?? row.deleted) ? 'urgent' : undefined })}
        empty={t(all.length > 0 ? 'relief.noneFound' : 'relief.none')}
        {...(writes ? { onOpen: (row: Row) => (row.deleted ? navigate(inboxPaths.inbox) : setEditing([row])) } : {})}
      />
      {editing !== null && (
        <DamageDialog
          pack={pack}
          day={list.day}
          disaster={list.disaster}
          homes={editing}
          listed={all}
          onSaved={() => select([])}
          close={() => setEditing(null)}
        />
      )}
      {picking && <PickDialog pack={pack} list={list} close={() => setPicking(false)} />}
    </Page>
  )
}

/** Opens the dialog of the draft that was chosen on the first page, if its households are still listed. */
function useChosenDraft(day: string, rows: Row[], open: (homes: Row[]) => void) {
  const api = useApi()
  const [key, setKey] = useState(chosenDraft)
  const enabled = key?.startsWith(`relief.${day}.`) === true
  const { data } = useQuery({ queryKey: draftsKey, queryFn: api.drafts, enabled, gcTime: 0 })
  const households: unknown = data?.find((draft) => draft.key === key)?.form.households
  if (!enabled || typeof households !== 'string') return
  const ids = households.split(' ').filter(Boolean)
  const homes = ids.flatMap((id) => rows.filter((row) => row.id === id))
  setKey(null)
  if (homes.length === ids.length) open(homes)
}

function useColumns(pack: Pack): Column<Row>[] {
  const { t } = useWords(reliefTexts)
  const { heading, text, describe } = useTexts(pack)
  const words = (id: string): Column<Row> => ({ id, header: heading(id), value: (row) => text(row, id) })
  const number = (id: string): Column<Row> => ({
    id,
    header: heading(id),
    kind: 'number',
    value: ({ values }) => values[id] as number | undefined,
    cell: (row) => text(row, id),
  })
  const remarks = ({ entries, differing, deleted, namesake, values }: Row) =>
    dotted(
      entries.length > 1 && t('relief.combined', { n: entries.length }),
      Array.isArray(differing) && t('relief.differs', { fields: differing.map(heading).join(', ') }),
      deleted === true && t('relief.deleted'),
      namesake === true && t('relief.namesake'),
      !values.ChuHo && t('relief.maybeTwice'),
    )
  return [
    { id: 'head', header: heading('ChuHo'), value: ({ title }) => title, detail: remarks },
    { id: 'hamlet', header: heading('Thon'), value: ({ hamlet }) => hamlet },
    words('NamSinh'),
    number('SoKhau'),
    words('PhanLoai'),
    { id: 'damage', header: t('relief.damage'), value: (row) => describe(row, damageFields) },
    number('HoTro'),
    number('Gao'),
  ]
}
