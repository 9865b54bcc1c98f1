// One office as its province sees it: what waits there, its machines with their history, and when it
// is expected.
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import type { Office } from '../../base/api/types'
import { Link, paths } from '../../base/ui/router'
import { OfficeAsks } from '../../office/asks/cards'
import { showBytes, showCount } from '../../base/format/number'
import { dotted } from '../../base/format/text'
import { dayMs, showDay, showSince } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { OpenPage } from '../../machine/machines/OpenPage'
import { Card, Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { listAddress } from './address'
import { Attention } from './Attention'
import { ContractForm } from './ContractForm'
import { PointGraphs, TimelineGraph, TouchedGraph } from './graphs'
import { ReportLost } from './Lost'
import css from './offices.module.css'
import { SiteForm } from './Sites'
import { useAtCentre } from '../../feature/network/level'
import { useOffices } from './useOffices'
import { heapOf, lastText, oldestText, silenceText } from './words'
import { type OfficeMachine, watchCalls } from './calls'
import { machinesTexts } from '../../machine/machines/texts'
import { watchTexts } from './texts'

const lookMs = 20_000
const shownMs = 90 * dayMs

export function OfficePage({ commune }: { commune: string }) {
  const { t } = useWords(watchTexts)
  const atCentre = useAtCentre()
  const api = useApi(watchCalls)
  const history = useQuery({
    queryKey: ['offices', commune],
    queryFn: () => api.office(commune),
    refetchInterval: lookMs,
  })
  if (history.isError) return <ProblemNote error={history.error} />
  if (history.data === undefined) return <Reading />
  const { office, machines, touched, proposed, now_ms: now } = history.data
  const first = Math.min(
    now - 3_600_000,
    ...machines.flatMap(({ stretches }) => stretches.slice(0, 1).map(({ from_ms }) => from_ms)),
  )
  const from = Math.max(first, now - shownMs)
  const lead = (
    <>
      <b data-heap={heapOf(office)} className={css.state}>
        {t(`offices.state.${office.state}`)}
      </b>
      {' · '}
      {office.connected ? t('offices.connectedNow') : t('offices.lastSeen', { at: lastText(office, now, t) })}
    </>
  )
  return (
    <Page title={office.name} lead={lead} back={{ to: paths.home, label: t('offices.back') }} width="full">
      <Why commune={commune} />
      <div className={css.columns}>
        <div className={css.left}>
          <Attention office={office} now={now} />
          {!atCentre && <Waiting office={office} now={now} />}
          {!atCentre && <OfficeAsks commune={commune} />}
          <Card flush title={t('offices.machines')} aside={<Link to={paths.setting('lost')}>{t('offices.lost')}</Link>}>
            {machines.map((machine) => (
              <Machine key={machine.device} machine={machine} from={from} now={now} />
            ))}
          </Card>
        </div>
        <div className={css.right}>
          <ContractForm key={office.code} office={office} proposed={proposed} />
          {!atCentre && <SiteForm office={office} />}
          <Card flush>
            <TouchedGraph hours={touched} now={now} />
          </Card>
        </div>
      </div>
    </Page>
  )
}

function Why({ commune }: { commune: string }) {
  const { t } = useWords(watchTexts)
  const province = useOffices().data
  const silence = province?.silences.find(({ communes }) => communes.includes(commune))
  if (province === undefined || silence === undefined) return null
  const { chip, why, sure } = silenceText(silence, province, t)
  return (
    <p>
      {`${chip} (${sure}): ${why}. `}
      <Link to={listAddress({ q: silence.communes.join(' ') })}>
        {t('offices.count', { n: silence.communes.length })}
      </Link>
    </p>
  )
}

function Waiting({ office, now }: { office: Office; now: number }) {
  const { t, language } = useWords(watchTexts)
  const lines = [
    ...(office.unsent > 0
      ? [t('offices.waitingUnsent', { n: showCount(office.unsent, language), age: oldestText(office, now, t) })]
      : []),
    ...(office.conflicts > 0 ? [t('offices.waitingConflicts', { n: showCount(office.conflicts, language) })] : []),
  ]
  if (lines.length === 0) return null
  return (
    <Card flush title={t('offices.waiting')}>
      <ul className={css.lines}>
        {lines.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
    </Card>
  )
}

function Machine({ machine, from, now }: { machine: OfficeMachine; from: number; now: number }) {
  const { t, language } = useWords(machinesTexts, watchTexts)
  const atCentre = useAtCentre() // A province's uplink has no page, and sends no heartbeats.
  const { said_ms: said } = machine
  const facts =
    said === null
      ? [t('offices.saidNever')]
      : [
          t('offices.saidAt', { at: showSince(said, now) }),
          ...(machine.bye ? [t('offices.bye')] : []),
          t('offices.disk', { full: machine.full, free: showBytes(machine.free_mib * 1024 * 1024, language) }),
          machine.backup_ms === null
            ? t('offices.backupNone')
            : t('offices.backupAt', { at: showDay(machine.backup_ms) }),
          ...(machine.cuts > 0 ? [t('offices.cuts', { n: machine.cuts })] : []),
          t(machine.protected === true ? 'protect.province.machine' : 'protect.province.machineNot'),
          ...(machine.keys === 'none' ? [t('offices.keysNone')] : []),
          machine.version,
        ]
  return (
    <article className={css.machine} data-device={machine.device}>
      <div className={css.row}>
        <h3>
          {machine.name} <small>{machine.cut ? t('offices.wasCut') : lastText(machine, now, t)}</small>
        </h3>
        {!machine.cut && <ReportLost machine={machine} />}
        {!atCentre && machine.connected && !machine.cut && <OpenPage machine={machine} />}
      </div>
      {!atCentre && (
        <p className={css.soft}>{dotted(machine.not_in_use === true && t('attendance.notInUse'), ...facts)}</p>
      )}
      {machine.stretches.length > 0 && <TimelineGraph stretches={machine.stretches} from={from} until={now} />}
      <PointGraphs points={machine.points} />
    </article>
  )
}
