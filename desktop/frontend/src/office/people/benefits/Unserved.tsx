// For leaders: how many are eligible for the social pension and not yet served. It names nobody.
import { useState } from 'react'
import { useApart, useAtProvince, useRights } from '../../../base/api/queries'
import { useFirstAnswers } from '../../../base/api/settled'
import { Link } from '../../../base/ui/router'
import { useAtCentre } from '../../../feature/network/level'
import { showDate } from '../../../base/format/time'
import { useWords, type Translate } from '../../../base/i18n'
import { Panel } from '../../overview/Sheet'
import { Dialog } from '../../../base/ui/Dialog'
import { Table, type Column } from '../../../base/ui/Table'
import { usePensionCounts } from './findings'
import css from '../households/households.module.css'
import { useSeesResidents } from '../households/rights'
import type { CommunePensions, PensionCount } from './calls'
import { benefitsPaths } from './paths'
import { benefitsTexts } from './texts'

/** At a province, `commune` chooses one by its code. `quiet` leaves the panel out while nothing is known. */
export function Unserved({ commune, quiet = false }: { commune?: string | undefined; quiet?: boolean }) {
  const { t } = useWords(benefitsTexts)
  const atProvince = useAtProvince()
  const atCentre = useAtCentre()
  const seesResidents = useSeesResidents()
  const apart = useApart()
  const communes = usePensionCounts(useRights().may('figures') && !atCentre && !apart).data?.communes
  // It stands below lists that wait for the same, and whose rows would push it down.
  const isRead = useFirstAnswers()
  if (!isRead || communes === undefined || (quiet && communes.every(({ state }) => state === 'no_list'))) return null
  const one = atProvince ? communes.find(({ code }) => code === commune) : communes[0]
  return (
    <Panel
      title={t('benefits.unserved')}
      aside={seesResidents && <Link to={benefitsPaths.households}>{t('benefits.seeWho')}</Link>}
    >
      {one === undefined ? <ByCommune communes={communes} /> : <ByHamlet commune={one} />}
    </Panel>
  )
}

function countColumns<Row>(
  t: Translate<typeof benefitsTexts>,
  countOf: (row: Row) => PensionCount | undefined,
): Column<Row>[] {
  return (['unserved', 'in_hand', 'unsure', 'declined'] as const).map((id) => ({
    id,
    header: t(`benefits.count.${id}`),
    kind: 'number',
    value: (row) => countOf(row)?.[id] ?? (id === 'unserved' ? t('benefits.unknown') : ''),
  }))
}

function ByHamlet({ commune: { state, total, hamlets, list_date } }: { commune: CommunePensions }) {
  const { t } = useWords(benefitsTexts)
  const [whole, setWhole] = useState(false)
  if (total === undefined)
    return <p className={css.unknown}>{`${t('benefits.unknown')}: ${t(`benefits.state.${state}`)}`}</p>
  const shown = whole ? hamlets : hamlets.slice(0, 5)
  const rows = [{ ...total, name: t('benefits.commune') }, ...shown]
  const columns: Column<(typeof rows)[number]>[] = [
    { id: 'name', header: t('benefits.hamlet'), width: 'fit', value: ({ name }) => name || t('benefits.noHamlet') },
    ...countColumns<PensionCount>(t, (row) => row),
  ]
  return (
    <>
      <Table
        label={t('benefits.unserved')}
        columns={columns}
        rows={rows}
        rowKey={(_, index) => index}
        footer={list_date !== '' && t('benefits.asOf', { date: showDate(list_date) })}
      />
      {shown.length < hamlets.length && (
        <button type="button" className={css.more} onClick={() => setWhole(true)}>
          {t('benefits.moreHamlets', { n: hamlets.length - shown.length })}
        </button>
      )}
    </>
  )
}

function ByCommune({ communes }: { communes: CommunePensions[] }) {
  const { t } = useWords(benefitsTexts)
  const [whole, setWhole] = useState(false)
  const [opened, setOpened] = useState<CommunePensions | null>(null)
  const known = communes.filter(({ total }) => total !== undefined)
  const unknown = communes.filter(({ total }) => total === undefined)
  known.sort((a, b) => (b.total?.unserved ?? 0) - (a.total?.unserved ?? 0))
  const rows = whole ? [...known, ...unknown] : known
  const columns: Column<CommunePensions>[] = [
    { id: 'name', header: t('benefits.communeName'), value: ({ name }) => name },
    ...countColumns<CommunePensions>(t, ({ total }) => total),
    {
      id: 'date',
      header: t('benefits.listDate'),
      value: ({ state, list_date }) => (state === 'counted' ? showDate(list_date) : t(`benefits.state.${state}`)),
    },
  ]
  return (
    <>
      {rows.length > 0 && (
        <Table
          exportable
          label={t('benefits.unserved')}
          columns={columns}
          rows={rows}
          rowKey={({ code }) => code}
          onOpen={setOpened}
        />
      )}
      {!whole && unknown.length > 0 && (
        <button type="button" className={css.more} onClick={() => setWhole(true)}>
          {t('benefits.unknownCommunes', { n: unknown.length })}
        </button>
      )}
      {opened !== null && (
        <Dialog title={opened.name} size={760} onClose={() => setOpened(null)}>
          <ByHamlet commune={opened} />
        </Dialog>
      )}
    </>
  )
}
