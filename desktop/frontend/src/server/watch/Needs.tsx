// What needs a hand: an office a row, its most urgent reason, and one button.
import { Button } from '@mantine/core'
import { useState } from 'react'
import type { Office } from '../../base/api/types'
import { Link, navigate } from '../../base/ui/router'
import { HelpRows } from '../../office/asks/HelpRows'
import { useWaitingAsks } from '../../office/asks/queries'
import { showSince } from '../../base/format/time'
import { dotted } from '../../base/format/text'
import { useWords, type Translate } from '../../base/i18n'
import { useAtCentre } from '../../feature/network/level'
import { machinesOf } from '../province/machinesOf'
import { OpenPage } from '../../machine/machines/OpenPage'
import { Card } from '../../base/ui/Page'
import { Table, type Column } from '../../base/ui/Table'
import { CutDialog, type Lost } from './Lost'
import css from './offices.module.css'
import { useProvinceNeeds, type ProvinceNeed } from './provinceNeeds'
import { needsHand } from './search'
import { useAdvice } from './useOffices'
import { adviceText, needText, otherNeeds } from './words'
import type { OfficeNeed, ProvinceOffices } from './calls'
import { provincePaths } from '../province/paths'
import { watchPaths } from './paths'
import { watchTexts } from './texts'

/** So many leave room on the screen for who is silent and why. */
const first = 6

const urgent = (office: Office) => office.needs[0]?.rank ?? 0

export function Needs({ province }: { province: ProvinceOffices }) {
  const { t } = useWords(watchTexts)
  const { offices, now_ms: now } = province
  const own = useProvinceNeeds(province)
  const advised = (useAdvice().data?.length ?? 0) > 0
  const [whole, setWhole] = useState(false)
  const [lost, setLost] = useState<Lost | null>(null)
  const all = offices
    .filter(needsHand)
    .sort((a, b) => urgent(a) - urgent(b) || (a.needs[0]?.since_ms ?? 0) - (b.needs[0]?.since_ms ?? 0))
  const { helps } = useWaitingAsks()
  const rows = (whole ? all : all.slice(0, first)).flatMap((office) =>
    office.needs[0] ? [{ office, need: office.needs[0] }] : [],
  )
  const columns: Column<(typeof rows)[number]>[] = [
    {
      id: 'name',
      header: t('offices.column.name'),
      width: '170px',
      value: ({ office }) => office.name,
      detail: ({ need }) => need.machine,
    },
    {
      id: 'need',
      header: t('offices.column.reason'),
      value: ({ office, need }) => needText(need, office, now, t),
      detail: ({ office, need }) => needDetail(need, office, now, t),
    },
    { id: 'button', header: '', kind: 'actions', cell: (row) => <NeedButton {...row} cut={setLost} /> },
  ]
  const more = !whole && all.length > first && (
    <button type="button" className={css.link} onClick={() => setWhole(true)}>
      {t('watch.showMore', { n: all.length - first })}
    </button>
  )
  if (all.length + helps.length + (own?.length ?? 0) === 0 && lost === null)
    return own !== null && !advised && <p className={css.soft}>{t('offices.noNeeds')}</p>
  return (
    <Card flush title={t('offices.needs')} aside={all.length > 0 && t('offices.needsCount', { n: all.length })}>
      {own !== null && own.length > 0 && <ProvinceRows needs={own} />}
      <HelpRows helps={helps} />
      {all.length > 0 && (
        <Table
          hideHeader
          label={t('offices.needs')}
          columns={columns}
          rows={rows}
          footer={more}
          rowKey={({ office }) => office.code}
          href={({ office }) => watchPaths.office(office.code)}
          rowProps={({ office }) => ({ 'data-commune': office.code })}
        />
      )}
      {lost !== null && <CutDialog machine={lost} close={() => setLost(null)} />}
    </Card>
  )
}

function ProvinceRows({ needs }: { needs: ProvinceNeed[] }) {
  const { t } = useWords(watchTexts)
  const columns: Column<ProvinceNeed>[] = [
    { id: 'who', header: t('offices.column.name'), width: '170px', value: ({ who }) => who },
    { id: 'need', header: t('offices.column.reason'), value: ({ text }) => text, detail: ({ detail }) => detail },
    {
      id: 'button',
      header: '',
      kind: 'actions',
      cell: ({ to, action }) => (
        <Button component={Link} to={to} variant="default" size="compact-sm">
          {action}
        </Button>
      ),
    },
  ]
  return <Table hideHeader label={t('attention.whole')} columns={columns} rows={needs} rowKey={({ id }) => id} />
}

type Cut = (machine: Lost) => void

function needDetail(need: OfficeNeed, office: Office, now: number, t: Translate<typeof watchTexts>): string {
  return dotted(
    ...(need.kind === 'silent'
      ? [t(need.value > 0 ? 'watch.neighbours' : 'watch.noReason'), office.expected.note]
      : []),
    need.kind !== 'silent' &&
      need.last_ms === undefined &&
      need.since_ms > 0 &&
      t('offices.needSince', { at: showSince(need.since_ms, now) }),
    office.unsent > 0 && t('offices.waits', { n: office.unsent }),
    otherNeeds(office).length > 0 && t('offices.more', { n: otherNeeds(office).length }),
    adviceText(need),
  )
}

/** The one thing that helps most: the machine's own page while there is a line, else the telephone. */
function NeedButton({ office, need: { kind, device, machine }, cut }: { office: Office; need: OfficeNeed; cut: Cut }) {
  const { t } = useWords(watchTexts)
  const atCentre = useAtCentre()
  const { phone } = office.expected
  if (kind === 'lost')
    return (
      <Button color="red" size="compact-sm" onClick={() => cut({ device, name: `${machine}, ${office.name}` })}>
        {t('watch.cut')}
      </Button>
    )
  if (kind === 'replace')
    return (
      <Button
        component={Link}
        to={atCentre ? provincePaths.communes : machinesOf(office.name)}
        variant="default"
        size="compact-sm"
      >
        {t(atCentre ? 'offices.open' : 'replace.open')}
      </Button>
    )
  if (device !== '' && !['missing', 'locked', 'unheard'].includes(kind) && office.connected)
    return <OpenPage machine={{ device }} />
  if (phone !== '')
    return (
      <Button component="a" variant="default" size="compact-sm" href={`tel:${phone.replace(/[^\d+]/g, '')}`}>
        {t('offices.call', { phone })}
      </Button>
    )
  return (
    <Button
      variant="default"
      size="compact-sm"
      aria-label={`${t('offices.open')}: ${office.name}`}
      onClick={() => navigate(watchPaths.office(office.code))}
    >
      {t('offices.open')}
    </Button>
  )
}
