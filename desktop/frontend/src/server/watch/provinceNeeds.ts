// What needs attention at the province as a whole. These rows come before the offices' own.
import { useQuery } from '@tanstack/react-query'
import { useApi, useRights } from '../../base/api/queries'
import { showSince } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { useRollback } from '../../machine/rollback/useRollback'
import { useAtCentre } from '../../feature/network/level'
import { useReports } from '../../office/reports/queries'
import { useAdvice } from './useOffices'
import { namesText } from './words'
import { provinceCalls } from '../province/calls'
import type { ProvinceOffices } from './calls'
import { diagnosticsPaths } from '../../diagnostics/paths'
import { useTroubles } from '../../diagnostics/useTroubles'
import { reportsPaths } from '../../office/reports/paths'
import { handbackPaths } from '../handback/paths'
import { provincePaths } from '../province/paths'
import { rollbackTexts } from '../../machine/rollback/texts'
import { reportsFirstTexts } from '../../office/reports/texts.first'
import { provinceTexts } from '../province/texts'
import { watchTexts } from './texts'

export type ProvinceNeed = { id: string; who: string; text: string; detail?: string; to: string; action: string }

const refetchInterval = 30_000

/** Returns what the province itself needs, or null while no need is known and some answers are still to come. */
export function useProvinceNeeds({ needs, now_ms: now }: ProvinceOffices): ProvinceNeed[] | null {
  const { t, label } = useWords(rollbackTexts, reportsFirstTexts, provinceTexts, watchTexts)
  const api = useApi(provinceCalls)
  const { may } = useRights()
  const enabled = may('manage')
  const atCentre = useAtCentre()
  const ofReports = useReports(atCentre && may('read'))
  const ofProvince = useQuery({ queryKey: ['province'], queryFn: api.province, refetchInterval, enabled })
  const rollback = useRollback()
  const troubles = useTroubles()
  const advised = useAdvice()
  const loading = troubles.isLoading || advised.isLoading || ofProvince.isLoading || ofReports.isLoading
  const [who, whole, action] = [t('attention.server'), t('attention.whole'), t('members.steps')]
  const rows: ProvinceNeed[] = (troubles.data ?? []).map(({ code, text, advice, page }) => ({
    id: code,
    who,
    text: label(text),
    detail: label(advice),
    to: page,
    action,
  }))
  if (troubles.isError)
    rows.push({ id: 'unknown', who, text: t('attention.unknown'), to: diagnosticsPaths.machine, action })

  for (const { kind, since_ms: since, text, advice } of needs ?? []) {
    if (text === undefined || advice === undefined) continue // The notice above the page tells of a restore.
    const dated = `${label(text)} ${t('offices.needSince', { at: showSince(since, now) })}`
    rows.push({ id: kind, who: whole, text: dated, detail: label(advice), to: diagnosticsPaths.machine, action })
  }

  // The rest is work that waits for a person, although nothing is broken.
  for (const { kind, text, advice, page } of advised.data ?? [])
    if (page !== undefined)
      rows.push({ id: kind, who: whole, text: label(text), detail: label(advice), to: page, action: t('offices.open') })

  for (const { text, page } of rollback?.checks ?? [])
    if (enabled && page === handbackPaths.handedBack)
      rows.push({ id: text.en, who, text: label(text), to: page, action: t('rollback.open') })

  const waiting = ofProvince.data?.communes.filter(({ state }) => state === 'waits') ?? []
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

  return loading && rows.length === 0 ? null : rows
}
