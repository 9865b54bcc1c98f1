// How each setting stands now, in a few words for its row. A row says nothing until its answer has come.
import { fields as switches, useSwitches } from '../../office/suggest/switches'
import { useNode, useSearchPage } from '../../base/api/queries'
import type { Collection, Schema } from '../../base/api/types'
import { showDate, showDay, showSince } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { useOffices } from '../../server/watch/useOffices'
import { useOrder } from '../../office/portal/order'
import { useProtection } from '../../machine/protection/notices'
import { standing } from '../../office/rules/describe'
import { Chip } from '../../base/ui/Chip'
import { useOfficeDay, useSetting, useThisYear } from '../../base/api/settings'
import { describeHours } from '../../office/reception/calendar/week'
import { useCalendar } from '../../office/reception/calendar/useCalendar'
import { provinceJoinCalls } from '../../joining/provincejoin/calls'
import { auditLogCalls } from '../../machine/auditlog/calls'
import { backupsCalls } from '../../machine/backups/calls'
import { machinesCalls } from '../../machine/machines/calls'
import { officersCalls } from '../../machine/officers/calls'
import { tokensCalls } from '../../machine/tokens/calls'
import { updatesCalls } from '../../machine/updates/calls'
import { rulesCalls } from '../../office/rules/calls'
import { submitCalls } from '../../office/submit/calls'
import { alarmsCalls } from '../../server/alarms/calls'
import { membersCalls } from '../../server/members/calls'
import { provinceCalls } from '../../server/province/calls'

export function OfficersState() {
  const { t } = useWords()
  const officers = useSetting(officersCalls, 'officeOfficers').data
  return officers && t('settings.state.officers', { count: officers.filter(({ left }) => left === null).length })
}

export function HoursState() {
  const { t } = useWords()
  const week = useCalendar(useThisYear()).data?.weeks[0]
  return week?.hours.map((hours) => describeHours(hours, t)).join('; ')
}

export function CalendarState() {
  const { t, label } = useWords()
  const today = useOfficeDay()
  const year = useThisYear()
  const current = useCalendar(year).data
  const following = useCalendar(year === 0 ? 0 : year + 1).data
  if (current === undefined || following === undefined) return null
  const next = [...current.days, ...following.days].find(({ day, work }) => !work && day >= today)
  if (next === undefined) return <Chip tone="wait">{t('settings.state.noDayOff')}</Chip>
  return t('settings.state.nextDayOff', { day: showDate(next.day), name: label(next.name) })
}

/** The number of the province's rules that hold today, of one kind or of all. */
function useRuleCount(kind?: string): number | undefined {
  const today = useOfficeDay()
  const { data } = useSetting(rulesCalls, 'rules')
  return data?.rules.filter((rule) => {
    const its = data.kinds.find(({ id }) => id === rule.kind && (kind === undefined || id === kind))
    return its !== undefined && standing(its, rule, today) === 'holds'
  }).length
}

/** A register of the settings: its only record, or how much the office and its province have set. */
export function RegisterState({ collection }: { collection: Collection }) {
  const { t } = useWords()
  const page = useSearchPage(collection.id, { limit: 1 }).data
  const ruled = useRuleCount(collection.id) ?? 0
  if (page === undefined) return null
  if (collection.single === true) return page.items[0]?.title ?? t('settings.state.notSet')
  if (collection.id === 'departments') return t('settings.state.departments', { count: page.total })
  const said = [
    ...(page.total > 0 ? [t('settings.state.own', { count: page.total })] : []),
    ...(ruled > 0 ? [t('settings.state.ruled', { count: ruled })] : []),
  ]
  if (said.length > 0) return said.join(' · ')
  return t(collection.defaults?.length ? 'settings.state.defaults' : 'settings.state.nothingOwn')
}

export function RulesState() {
  const { t } = useWords()
  const count = useRuleCount()
  return count !== undefined && t('settings.state.rules', { count })
}

export function KeysState() {
  const { t } = useWords()
  const protection = useNode().data?.protection.class
  if (useProtection().data?.protected === true) return t('protect.state')
  if (protection === 'none') return <Chip tone="wait">{t('settings.state.unlocked')}</Chip>
  return protection && t('settings.state.locked', { by: t(`care.kind.${protection}`) })
}

export function BackupState() {
  const { t } = useWords()
  const last = useSetting(backupsCalls, 'backups').data?.last
  if (last === null) return <Chip tone="wait">{t('settings.state.noBackup')}</Chip>
  return last && t('settings.state.latest', { what: showDay(last.made_ms) })
}

export function AuditState() {
  const { t } = useWords()
  const events = useSetting(auditLogCalls, 'acts').data?.acts
  const last = events?.[0]
  if (last === undefined) return events && t('settings.state.none')
  return t('settings.state.latest', { what: showDay(last.at_ms) })
}

export function AccessState() {
  return useWords().t('access.kept')
}

export function UpdateState() {
  const { t } = useWords()
  const update = useSetting(updatesCalls, 'update').data
  if (update?.ready === true) return <Chip tone="wait">{t('settings.state.ready', { version: update.offered })}</Chip>
  return update && t('settings.state.version', { version: update.running })
}

export function MachinesState() {
  const { t } = useWords()
  const machines = useSetting(machinesCalls, 'machines').data?.filter(
    ({ role, lost }) => role !== 'province' && lost === undefined,
  )
  return machines && t('settings.state.machines', { count: machines.length })
}

export function ProvinceState() {
  const { t } = useWords()
  const node = useNode().data
  if (node === undefined) return null
  if (node.province === '') return t('settings.state.notJoined')
  const peer = node.peers.find(({ role }) => role === 'province')
  if (peer?.connected === true) return `${node.province} · ${t('line.connected')}`
  const at = peer?.last_contact_ms ?? null
  return at === null ? node.province : `${node.province} · ${t('line.lastContact', { at: showSince(at, node.now_ms) })}`
}

export function CentreState() {
  const { t } = useWords()
  const joining = useSetting(provinceJoinCalls, 'joining').data
  if (joining === undefined) return null
  if (joining.province !== '') return t('settings.state.joined')
  if (joining.since_ms !== null) return t('settings.state.joining')
  // If a reason is given, another member may be the one that knows.
  return joining.why === null && t('settings.state.notJoined')
}

export function PortalState({ schema }: { schema: Schema }) {
  const { t } = useWords()
  const { order } = useOrder(schema)
  return order && t('settings.state.portal', { count: order.lines.length })
}

export function SuggestionsState() {
  const { t } = useWords()
  const { known, isOn } = useSwitches()
  const all = Object.values(switches)
  return known && t('settings.state.suggestions', { on: all.filter(isOn).length, all: all.length })
}

export function TokensState() {
  const { t } = useWords()
  const count = useSetting(tokensCalls, 'tokens').data?.tokens.filter(
    ({ revoked_ms }) => revoked_ms === undefined,
  ).length
  return count === 0 ? t('settings.state.noTokens') : count && t('settings.state.tokens', { count })
}

export function ApiState() {
  return useWords().t('settings.state.api')
}

export function MembersState() {
  const { t } = useWords()
  const cluster = useSetting(membersCalls, 'provinceMembers').data
  if (cluster === undefined) return null
  if (!['alone', 'whole'].includes(cluster.state)) return <Chip tone="wait">{t('settings.state.check')}</Chip>
  return t('settings.state.machines', { count: Math.max(cluster.members.length, 1) })
}

export function FleetState() {
  const { t } = useWords()
  const machines = useSetting(provinceCalls, 'provinceMachines').data
  return machines && t('settings.state.machines', { count: machines.filter(({ cut }) => cut === null).length })
}

export function SitesState() {
  const { t } = useWords()
  const offices = useOffices().data?.offices
  const placed = offices?.filter(({ site }) => site.region !== 0 || site.feeder !== '' || site.line !== '')
  return offices && t('settings.state.sites', { placed: placed?.length, all: offices.length })
}

export function AlarmsState() {
  const { t } = useWords()
  const channels = useSetting(alarmsCalls, 'alarms').data?.channels
  if (channels === undefined) return null
  const ways = [channels.server === '' ? '' : channels.to, channels.webhook === '' ? '' : 'webhook'].filter(Boolean)
  return ways.length === 0 ? t('settings.state.off') : t('settings.state.alarms', { to: ways.join(', ') })
}

export function SubmissionsState() {
  const { t } = useWords()
  const adapter = useSetting(submitCalls, 'submissions').data?.province?.settings.adapter
  return adapter !== undefined && t(adapter === '' ? 'settings.state.off' : 'settings.state.on')
}
