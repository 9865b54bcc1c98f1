// Dead or missing people and requests for help stand above the province's pages until somebody acknowledges them.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Problem } from '../../base/api/problem'
import { useApi, useAtProvince, useRights, useWrite } from '../../base/api/queries'
import type { Emergency, ReportPage } from '../../base/api/reports'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Alert } from '../../base/ui/alerts'
import { Note } from '../../base/ui/Note'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Link, paths } from '../../base/ui/router'
import { useAtCentre } from '../../feature/network/level'
import { useHasProvince } from './queries'
import css from './reports.module.css'

const queryKey = ['records', 'emergencies']

export function Emergencies() {
  const { t, label } = useWords()
  const api = useApi()
  const { may } = useRights()
  const atCentre = useAtCentre()
  const enabled = useAtProvince() && !atCentre && may('figures')
  const { data, error } = useQuery({ queryKey, queryFn: () => api.emergencies(), enabled })
  const all = data?.emergencies ?? []
  const [first] = all
  // A hub without a province doesn't have the route.
  const failed = error !== null && !(error instanceof Problem && error.status === 404)
  if (first === undefined) return failed && <Alert tone="wait">{t('reports.emergency.unknown')}</Alert>
  const headline = ({ name, summary }: Emergency) => t('reports.emergency.title', { name, summary: label(summary) })
  const more = all.length > 1 ? ` ${t('reports.emergency.more', { n: all.length - 1 })}` : ''
  return (
    <Alert
      tone="bad"
      urgency="disaster"
      count={all.length}
      title={headline(first) + more}
      detailsLabel={t(may('write') ? 'reports.emergency.open' : 'alerts.details')}
    >
      {all.map((emergency) => (
        <div key={emergency.id} role="group" aria-label={emergency.name} className={css.emergency}>
          {emergency !== first && <strong>{headline(emergency)}</strong>}
          <Details emergency={emergency} />
        </div>
      ))}
      {!may('write') && <p>{t('reports.emergency.byOthers')}</p>}
    </Alert>
  )
}

function Details({ emergency: { report, commune, answers, title, help, sent_ms: sent } }: { emergency: Emergency }) {
  const { t } = useWords()
  const api = useApi()
  const { may } = useRights()
  const acknowledge = useWrite(queryKey, () => api.acknowledgeEmergency({ report, commune, answers }))
  return (
    <>
      {help?.map((text) => (
        <p key={text}>{t('reports.emergency.help', { text })}</p>
      ))}
      <p>
        {may('read') ? <Link to={paths.report(report)}>{title}</Link> : title} ·{' '}
        {t('reports.sentAt', { at: showMoment(sent) })}
      </p>
      {/* A double click must not reach the next commune's button, which moves into this one's place. */}
      {may('write') && (
        <Button loading={acknowledge.isPending} onClick={({ detail }) => detail < 2 && acknowledge.mutate()}>
          {t('reports.emergency.acknowledge')}
        </Button>
      )}
      {acknowledge.isError && <ProblemNote error={acknowledge.error} />}
    </>
  )
}

/** Says on a commune's report whether a person at the province has seen its urgent news. */
export function Acknowledgement({ page: { acknowledgement } }: { page: ReportPage }) {
  const { t } = useWords()
  const province = useAtProvince()
  const joined = useHasProvince()
  if (!acknowledgement) return null
  if (!joined) return <Note tone="wait">{t('relief.keepHint')}</Note>
  const { waiting, by, at_ms: at = 0 } = acknowledgement
  if (!waiting) return <Note tone="plain">{t('reports.emergency.acknowledged', { by, at: showMoment(at) })}</Note>
  return !province && <Note tone="wait">{`${t('reports.emergency.waiting')} ${t('reports.emergency.call')}`}</Note>
}
