// This machine: its lines, what hasn't arrived, and how well its data are kept. For when someone asks.
import { useNode, useRights } from '../../base/api/queries'
import type { NodeState, Peer } from '../../base/api/types'
import { Link, paths } from '../../base/ui/router'
import { showCount } from '../../base/format/number'
import { pick, useWords } from '../../base/i18n'
import { Card, Page } from '../../base/ui/Page'
import { Table, type Column } from '../../base/ui/Table'
import { carriersText } from '../../base/ui/Tick'
import { AllowanceCard } from '../../peers/allowance/Allowance'
import { Checks, Facts } from './Checks'
import { ClockCard } from '../../machine/timekeeper/Clock'
import { LostFiles } from '../../machine/recovery/lostfiles/LostFiles'
import { MainAway } from './MainAway'
import { contactText, lineState, refuserOf } from '../../feature/network/line'
import { roleText } from '../../feature/network/role'
import { UnsentFiles } from '../../feature/network/UnsentFiles'
import { ageText } from '../../feature/network/age'
import { useNow } from '../../base/api/useNow'
import { usbDrivePaths } from '../../machine/usbdrive/paths'
import { networkTexts } from '../../feature/network/texts'
import { provinceJoinFirstTexts } from '../../peers/joining/provincejoin/texts.first'
import { backupsTexts } from '../../machine/backups/texts'
import { usbDriveFirstTexts } from '../../machine/usbdrive/texts.first'
import { diagnosticsTexts } from './texts'

export function MachinePage() {
  const { t } = useWords(diagnosticsTexts)
  const node = useNode()
  return (
    <Page title={node.data?.name ?? t('machine.title')} tabTitle={t('machine.title')} width="narrow" query={node}>
      {(state) => (
        <>
          <MainAway node={state} />
          <Checks />
          <LostFiles />
          <Connections peers={state.peers} />
          {state.role !== 'province' && state.peers.length > 0 && <Waiting node={state} />}
          {state.role !== 'province' && (
            <AllowanceCard callsProvince={state.peers.some(({ role }) => role === 'province')} />
          )}
          <ClockCard />
          <Keeping node={state} />
          <Facts />
        </>
      )}
    </Page>
  )
}

function Connections({ peers }: { peers: Peer[] }) {
  const { t } = useWords(diagnosticsTexts, networkTexts, provinceJoinFirstTexts, backupsTexts, usbDriveFirstTexts)
  const { may } = useRights()
  const columns: Column<Peer>[] = [
    {
      id: 'name',
      header: t('care.machine'),
      value: ({ name }) => name,
      detail: ({ name, role, lost }) =>
        (lost === true || !isNamedAfter(role, name)) && roleText(role, lost === true, t),
    },
    {
      id: 'state',
      header: t('care.state'),
      value: (peer) => t(`line.${lineState(peer)}`),
      detail: (peer) => contactText(peer, t),
    },
  ]
  return (
    <Card
      title={t('machine.lines')}
      aside={may('write') && <Link to={usbDrivePaths.stick}>{t('other.stick')}</Link>}
      flush
    >
      <Table
        label={t('machine.lines')}
        columns={columns}
        rows={peers}
        empty={t('machine.alone')}
        rowKey={({ device }) => device}
        rowProps={(peer) => ({ 'data-peer': peer.device, 'data-line': lineState(peer) })}
        hideHeader
      />
    </Card>
  )
}

function Waiting({ node: { unsent, peers } }: { node: NodeState }) {
  const { t, language } = useWords(diagnosticsTexts, networkTexts)
  const now = useNow()
  const hint = t(refuserOf(peers) === undefined ? 'header.unsentHint' : 'machine.unsentRefused')
  const files = unsent.files ?? 0
  const noSaves = files > 0 ? <UnsentFiles count={files} /> : t('header.unsentNoneHint')
  return (
    <Card title={`${t('header.unsent')}: ${showCount(unsent.count + files, language)}`}>
      <p>{unsent.count === 0 ? noSaves : hint}</p>
      {unsent.count > 0 && unsent.oldest_ms !== null && now !== null && (
        <p>{t('header.oldest', { age: ageText(unsent.oldest_ms, now, t) })}</p>
      )}
      {unsent.carried.length > 0 && <p>{t('header.carriedBy', { who: carriersText(unsent.carried, language) })}</p>}
    </Card>
  )
}

/** Main machines and provinces' servers are usually named after their role. */
const isNamedAfter = (role: string, name: string) =>
  (role === 'box' && name.startsWith('Máy chính')) || (role === 'province' && name.startsWith('Máy chủ tỉnh'))

const megabytes = (bytes: number) => Math.ceil(bytes / 1_000_000)

/** What protects the disk, and what is being read or made anew behind the office's back. */
function Keeping({ node: { protection, checking, views } }: { node: NodeState }) {
  const { t, language } = useWords(diagnosticsTexts)
  const { may } = useRights()
  const protect = protection.class === 'none' && may('manage') && (
    <Link to={paths.setting('keys')}>{t('machine.protect')}</Link>
  )
  return (
    <Card title={t('machine.keeping')} aside={protect}>
      <p data-protection={protection.class}>{pick(protection.says, language)}</p>
      {protection.damaged && <p>{t('protection.damaged')}</p>}
      {protection.rotating && <p>{t('protection.rotating')}</p>}
      {checking.left > 0 && <Checking {...checking} />}
      {views.map((view) => (
        <ViewState key={view.name} view={view} />
      ))}
    </Card>
  )
}

function Checking({ left, total }: NodeState['checking']) {
  const { t, language } = useWords(diagnosticsTexts)
  const done = Math.floor((100 * (total - left)) / total)
  const sizes = { left: showCount(megabytes(left), language), total: showCount(megabytes(total), language) }
  return <p>{`${t('checking.title', { done })}, ${t('checking.left', sizes)}.`}</p>
}

function ViewState({ view }: { view: NodeState['views'][number] }) {
  const { t, language } = useWords(diagnosticsTexts)
  if (view.state === 'computing')
    return <p data-view={view.name}>{t(`view.${view.name}`, { done: showCount(view.done, language) })}</p>
  if (view.unread > 0) return <p data-view={view.name}>{t('view.unread', { count: view.unread })}</p>
  return null
}
