// What needs attention at the province as a whole. These rows come before the offices' own.
import { useQuery } from '@tanstack/react-query'
import { useApi, useRights } from '../../base/api/queries'
import { paths } from '../../base/ui/router'
import { showDay, showSince } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { useRollback } from '../../machine/rollback/useRollback'
import { useAtCentre } from '../../feature/network/level'
import { useReports } from '../../office/reports/queries'
import { namesText } from './words'
import { useLostFiles } from '../../machine/lostfiles/queries'
import { backupsCalls } from '../../machine/backups/calls'
import { membersCalls } from '../members/calls'
import { provinceCalls } from '../province/calls'
import type { ProvinceOffices } from './calls'
import { diagnosticsPaths } from '../../diagnostics/routes'
import { reportsPaths } from '../../office/reports/routes'
import { handbackPaths } from '../handback/routes'
import { provincePaths } from '../province/routes'
import { backupsFirstTexts } from '../../machine/backups/texts.first'
import { rollbackTexts } from '../../machine/rollback/texts'
import { reportsFirstTexts } from '../../office/reports/texts.first'
import { membersTexts } from '../members/texts'
import { provinceTexts } from '../province/texts'
import { watchTexts } from './texts'

export type ProvinceNeed = { id: string; who: string; text: string; detail?: string; to: string; action: string }

const refetchInterval = 30_000

/** Returns what the province itself needs, or null while no need is known and some answers are still to come. */
export function useProvinceNeeds({ needs, now_ms: now }: ProvinceOffices): ProvinceNeed[] | null {
  const { t, label } = useWords(
    backupsFirstTexts,
    rollbackTexts,
    reportsFirstTexts,
    membersTexts,
    provinceTexts,
    watchTexts,
  )
  const api = useApi(membersCalls, provinceCalls, backupsCalls)
  const { may } = useRights()
  const enabled = may('manage')
  const atCentre = useAtCentre()
  const ofReports = useReports(atCentre && may('read'))
  const ofMembers = useQuery({ queryKey: ['province', 'members'], queryFn: api.provinceMembers, refetchInterval })
  const ofProvince = useQuery({ queryKey: ['province'], queryFn: api.province, refetchInterval, enabled })
  const ofBackup = useQuery({ queryKey: ['office', 'backupAge'], queryFn: api.backupAge, refetchInterval })
  const lostFiles = useLostFiles().data?.count ?? 0
  const rollback = useRollback()
  const [members, communes, backup] = [ofMembers.data, ofProvince.data?.communes, ofBackup.data]
  const loading = ofMembers.isLoading || ofProvince.isLoading || ofBackup.isLoading || ofReports.isLoading
  const [who, whole] = [t('attention.server'), t('attention.whole')]
  const rows: ProvinceNeed[] = []

  const steps = t('members.steps')
  const state = members?.state
  if (state === 'lost' || state === 'removed' || state === 'short' || state === 'full')
    rows.push({ id: 'members', who, text: t(`members.group.${state}`), to: paths.setting('members'), action: steps })
  else if (members !== undefined && members.centre !== null)
    rows.push({ id: 'centre', who, text: t('members.noCentre'), to: paths.setting('centre'), action: steps })

  for (const { text, page } of rollback?.checks ?? [])
    if (enabled && page === handbackPaths.handedBack)
      rows.push({ id: text.en, who, text: label(text), to: page, action: t('rollback.open') })

  for (const { kind, since_ms: since } of needs ?? []) {
    if (kind === 'restored') continue // The notice above the page says it.
    const values = { since: showSince(since, now) }
    const [text, detail] = [t(`attention.${kind}`, values), t(`attention.${kind}Do`, values)]
    rows.push({ id: kind, who: whole, text, detail, to: provincePaths.communes, action: t('offices.open') })
  }

  if (lostFiles > 0) {
    const text = t('offices.need.files', { value: lostFiles })
    rows.push({ id: 'files', who, text, to: diagnosticsPaths.machine, action: t('offices.open') })
  }

  const waiting = communes?.filter(({ state }) => state === 'waits') ?? []
  if (waiting.length > 0) {
    const [text, detail] = [t('invite.waiting', { n: waiting.length }), namesText(waiting, t)]
    rows.push({ id: 'waiting', who: whole, text, detail, to: provincePaths.communes, action: t('invite.certify') })
  }

  for (const { id, title, missing, closed, due_ms: due } of ofReports.data ?? []) {
    if (!atCentre || closed || missing === 0 || due === 0 || due > now) continue
    const detail = t('progress.lateReport', { n: missing, at: showSince(due, now) })
    rows.push({
      id,
      who: t('reports.title'),
      text: title,
      detail,
      to: reportsPaths.report(id),
      action: t('offices.open'),
    })
  }

  if (backup !== undefined && (backup.warning !== '' || backup.decisions_at_risk === true)) {
    const day = showDay(backup.last_ms ?? 0)
    const text = backup.warning === '' ? t('daily.notCopied') : t(`daily.warning.server.${backup.warning}`, { day })
    const stake = backup.decisions_at_risk === true ? { detail: t('daily.atStake') } : {}
    rows.push({ id: 'backup', who, text, ...stake, to: paths.setting('backup'), action: t('daily.setUp') })
  }
  return loading && rows.length === 0 ? null : rows
}
