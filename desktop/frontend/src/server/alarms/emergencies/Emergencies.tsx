// Dead or missing people and requests for help stand above a server's pages until somebody acknowledges them.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { usePathname } from 'wouter/use-browser-location'
import { Problem } from '../../../base/api/problem'
import { useApi, useAtProvince, useRights, useWrite } from '../../../base/api/queries'
import { showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Alert } from '../../../base/ui/alerts'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Link, paths } from '../../../base/ui/router'
import { useAtCentre } from '../../../feature/network/level'
import { useCentreNotice } from '../../../office/reports/CentreNotice'
import { useHasProvince } from '../../../office/reports/queries'
import css from '../../../office/reports/reports.module.css'
import { type ReportPage, reportsCalls } from '../../../office/reports/calls'
import { type Emergency, emergenciesCalls } from './calls'
import { overviewPaths } from '../../../office/overview/paths'
import { reportsPaths } from '../../../office/reports/paths'
import { provincePaths } from '../../province/paths'
import { numberingTexts } from '../../../office/documents/numbering/texts'
import { reportsFirstTexts } from '../../../office/reports/texts.first'
import { emergenciesTexts } from './texts'

const queryKey = ['records', 'emergencies']

export function Emergencies() {
  const { t, label } = useWords(numberingTexts, reportsFirstTexts, emergenciesTexts)
  const api = useApi(emergenciesCalls)
  const { may } = useRights()
  const onFirstPage = [paths.home, provincePaths.communes, reportsPaths.reports, overviewPaths.kpi].includes(
    usePathname(),
  )
  const enabled = useAtProvince() && may('figures')
  const { data, error } = useQuery({ queryKey, queryFn: () => api.emergencies(), enabled })
  const all = data?.emergencies ?? []
  const [first] = all
  // A hub without a province doesn't have the route.
  const failed = error !== null && !(error instanceof Problem && error.status === 404)
  const disasters = data?.casualties?.disasters ?? []
  const summary = data?.casualties ? label(data.casualties.summary) : ''
  const sums = disasters.map(({ id, title, summary: own, stale }) => (
    <p key={id}>
      {may('read') ? <Link to={reportsPaths.report(id)}>{title}</Link> : title}: <b>{label(own)}</b>.{' '}
      {stale && t('reports.storm.centre.stale', { names: stale.join(', ') })}
    </p>
  ))
  if (first === undefined && failed)
    return (
      <Alert tone="wait" urgency="disaster">
        {t('reports.emergency.unknown')}
      </Alert>
    )
  // At the centre, a disaster's sums stay on the first page after they were acknowledged.
  if (first === undefined)
    return (
      onFirstPage &&
      sums.length > 0 && (
        <Alert
          tone="wait"
          urgency="disaster"
          title={t('reports.storm.centre.running', { summary })}
          detailsLabel={t('alerts.details')}
        >
          {sums}
        </Alert>
      )
    )
  const headline = (one: Emergency) => t('reports.emergency.title', { name: one.name, summary: label(one.summary) })
  const news = all.length > 1 ? t('reports.storm.messages', { n: all.length }) : headline(first)
  return (
    <Alert
      tone="bad"
      urgency="disaster"
      count={all.length}
      title={`${news} ${t('reports.storm.sum', { summary })}`}
      detailsLabel={t(may('write') ? 'reports.emergency.open' : 'alerts.details')}
    >
      {sums}
      {all.map((emergency) => (
        <div key={emergency.report + emergency.id} role="group" aria-label={emergency.name} className={css.emergency}>
          {all.length > 1 && <strong>{headline(emergency)}</strong>}
          <Details emergency={emergency} />
        </div>
      ))}
      {!may('write') && <p>{t('reports.emergency.byOthers')}</p>}
    </Alert>
  )
}

function Details({ emergency: { report, commune, answers, title, help, sent_ms: sent } }: { emergency: Emergency }) {
  const { t } = useWords(reportsFirstTexts, emergenciesTexts)
  const api = useApi(reportsCalls, emergenciesCalls)
  const { may } = useRights()
  const notice = useCentreNotice(report, !useAtCentre() && may('write')).data
  const offersCentre = notice?.joined === true && !notice.on
  const acknowledge = useWrite(['records'], async (tell: boolean) => {
    if (tell) await api.tellCentre(report, true) // If that fails, the alarm stays.
    return api.acknowledgeEmergency({ report, commune, answers })
  })
  return (
    <>
      {help?.map((text) => (
        <p key={text}>{t('reports.emergency.help', { text })}</p>
      ))}
      <p>
        {may('read') ? <Link to={reportsPaths.report(report)}>{title}</Link> : title} ·{' '}
        {t('reports.sentAt', { at: showMoment(sent) })}
      </p>
      {/* A double click must not reach the next commune's button, which moves into this one's place. */}
      {may('write') && (
        <Button loading={acknowledge.isPending} onClick={({ detail }) => detail < 2 && acknowledge.mutate(false)}>
          {t('reports.emergency.acknowledge')}
        </Button>
      )}
      {offersCentre && (
        <>
          <Button loading={acknowledge.isPending} onClick={({ detail }) => detail < 2 && acknowledge.mutate(true)}>
            {t('reports.storm.centre.acknowledge')}
          </Button>
          <small>{t('reports.storm.centre.hint')}</small>
        </>
      )}
      {acknowledge.isError && <ProblemNote error={acknowledge.error} />}
    </>
  )
}

/** Says on a commune's report whether a person at the province has seen its urgent news. */
export function Acknowledgement({ page: { acknowledgement } }: { page: ReportPage }) {
  const { t } = useWords(reportsFirstTexts, emergenciesTexts)
  const province = useAtProvince()
  const joined = useHasProvince()
  if (!acknowledgement) return null
  if (!joined) return <p className={css.caution}>{t('relief.keepHint')}</p>
  const { waiting, by, at_ms: at = 0 } = acknowledgement
  if (!waiting) return <p className={css.facts}>{t('reports.emergency.acknowledged', { by, at: showMoment(at) })}</p>
  return (
    !province && <p className={css.caution}>{`${t('reports.emergency.waiting')} ${t('reports.emergency.call')}`}</p>
  )
}
