// A province tells the centre a disaster's casualties without a request, until it stops that.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Problem } from '../../base/api/problem'
import { useApart, useApi, useWrite } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { ProblemNote } from '../../base/ui/ProblemNote'
import css from './reports.module.css'
import { reportsCalls } from './calls'
import { reportsFirstTexts } from './texts.first'

/** The centre's acknowledgement changes none of the province's records, so no event announces it. */
const pollMs = 5000

export function useCentreNotice(id: string, enabled = true) {
  const api = useApi(reportsCalls)
  const apart = useApart()
  return useQuery({
    queryKey: ['records', 'centre-notice', id],
    queryFn: () => api.centreNotice(id),
    refetchInterval: ({ state }) => state.data?.on === true && pollMs,
    enabled: enabled && !apart,
  })
}

export function CentreNotice({ id, writes }: { id: string; writes: boolean }) {
  const { t, label } = useWords(reportsFirstTexts)
  const api = useApi(reportsCalls)
  const { data: notice, error } = useCentreNotice(id)
  const tell = useWrite(['records'], (on: boolean) => api.tellCentre(id, on))
  // A hub without a province doesn't have the route.
  if (error !== null && !(error instanceof Problem && error.status === 404)) return <ProblemNote error={error} />
  if (!notice?.joined) return null
  const { on, sent, acknowledged } = notice
  return (
    <section className={css.form} data-card="centre">
      <h2>{t('reports.storm.centre.title')}</h2>
      {sent && <p>{t(`reports.storm.centre.${on ? 'on' : 'off'}`, { summary: label(sent) })}</p>}
      {on && !sent && <p>{t('reports.storm.centre.queued')}</p>}
      <small>{t(`reports.storm.centre.${on ? (acknowledged ? 'seen' : 'unseen') : 'hint'}`)}</small>
      {writes && (
        <Button variant="default" loading={tell.isPending} onClick={({ detail }) => detail < 2 && tell.mutate(!on)}>
          {t(`reports.storm.centre.${on ? 'stop' : 'tell'}`)}
        </Button>
      )}
      {tell.isError && <ProblemNote error={tell.error} />}
    </section>
  )
}
