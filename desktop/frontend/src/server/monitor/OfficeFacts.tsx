// What is known about an office and its connection. The form that changes it opens with "?edit" in the address.
import { Button } from '@mantine/core'
import { useSearch } from 'wouter/use-browser-location'
import { useRights } from '../../base/api/queries'
import type { OfficeHistory } from '../../base/api/types'
import { showCount } from '../../base/format/number'
import { capital, dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Link, navigate } from '../../base/ui/router'
import { useAtCentre } from '../../feature/network/level'
import { overviewPaths } from '../../office/overview/paths'
import { showPeriod } from '../../office/overview/periods'
import { withQuery } from '../../office/overview/queries'
import { useProgress } from '../roadmap/queries'
import { ContractForm } from './ContractForm'
import css from './office.module.css'
import { useOfficeFigures } from './useOfficeFigures'
import { dayText, expectedText, oldestText } from './words'
import { watchPaths } from './paths'
import { watchTexts } from './texts'

export function OfficeFacts({ history: { office, proposed, now_ms: now } }: { history: OfficeHistory }) {
  const { t, language } = useWords(watchTexts)
  const atCentre = useAtCentre()
  const period = useOfficeFigures(office.code).board.data?.period
  const progress = useProgress(useRights().may('figures') && atCentre)
  const split = progress.data?.provinces.find(({ code, stale }) => code === office.code && !stale)?.split
  const communes = (of: 'communes' | 'joined' | 'well') => (split ? split.region_iii[of] + split.others[of] : 0)
  const editing = new URLSearchParams(useSearch()).has('edit')
  const edit = (on: boolean) => navigate(watchPaths.office(office.code) + (on ? '?edit' : ''), { replace: true })
  const { expected, site, unsent, conflicts } = office
  const backup = office.backup_warning === 'none' ? t('offices.backupNone') : dayText(office.backup_ms, t)
  const waiting = t('offices.file.unsentFor', { n: showCount(unsent, language), age: oldestText(office, now, t) })
  // A province's uplink sends no heartbeats, so the centre doesn't know these.
  const reported = [
    [t('offices.lastBackup'), capital(backup)],
    [t('offices.column.version'), office.version || capital(t('offices.unknown'))],
    [t('offices.column.unsent'), unsent > 0 && waiting],
    [t('offices.column.conflicts'), conflicts > 0 && showCount(conflicts, language)],
  ] as const
  const counts = { all: communes('communes'), joined: communes('joined'), well: communes('well') }
  const overview = period && (
    <Link to={withQuery(overviewPaths.kpi, { commune: office.code })}>{showPeriod(period)}</Link>
  )
  const facts = [
    [t('offices.file.period'), overview] as const,
    [t('offices.contract'), capital(expectedText(expected, t))] as const,
    [t('watch.line'), dotted(site.line, expected.note)] as const,
    [t('watch.feeder'), site.feeder] as const,
    ...(atCentre ? [] : reported),
  ].filter(([, value]) => value)
  const change = (
    <Button variant="subtle" size="compact-sm" onClick={() => edit(true)}>
      {t('offices.file.edit')}
    </Button>
  )
  return (
    <Card flush title={t('offices.file.about')} aside={change}>
      <dl className={css.facts}>
        {facts.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
        {split && (
          <div data-country>
            <dt>{t('offices.file.centre.name')}</dt>
            <dd>{t('offices.file.centre.counts', counts)}</dd>
          </div>
        )}
      </dl>
      {progress.isError && <ProblemNote error={progress.error} />}
      {editing && <ContractForm office={office} proposed={proposed} close={() => edit(false)} />}
    </Card>
  )
}
