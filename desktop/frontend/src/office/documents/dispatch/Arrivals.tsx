// The documents that other offices have sent: those that wait for the clerk, and where one came from.
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { Link, paths } from '../../../base/ui/router'
import { shortened } from '../../../base/format/text'
import { dispatchKey } from './queries'
import { dispatchCalls } from './calls'
import { dispatchTexts } from './texts'

export const useArrivals = (enabled = true) =>
  useQuery({ queryKey: [...dispatchKey, 'arrivals'], queryFn: useApi(dispatchCalls).arrivals, enabled })

/** They have no deadline yet, and so stand last in a long list. The note is left out if all of them are `inSight`. */
export function Arrivals({ inSight }: { inSight: { id: string }[] }) {
  const { t } = useWords(dispatchTexts)
  const { data } = useArrivals()
  if (data === undefined || data.first.filter(({ id }) => inSight.some((row) => row.id === id)).length === data.total)
    return null
  return (
    <Note tone="wait" title={t('dispatch.waiting')}>
      {data.first.map(({ collection, id, number, subject }) => (
        <div key={id}>
          <Link to={paths.record(collection, id)}>{shortened(`${number} ${subject}`, 90)}</Link>
        </div>
      ))}
      {data.total > data.first.length && (
        <Link to={paths.list('documents')}>{t('dispatch.more', { n: data.total - data.first.length })}</Link>
      )}
    </Note>
  )
}

/** On an incoming document's page. Unlike the issuer, which anybody can type, the sender is the province's word. */
export function OriginNote({ id }: { id: string }) {
  const { t } = useWords(dispatchTexts)
  const api = useApi(dispatchCalls)
  const { data } = useQuery({ queryKey: [...dispatchKey, 'origin', id], queryFn: () => api.dispatchOrigin(id) })
  if (data?.sender === undefined) return null
  const { sender, answers, recalls } = data
  return (
    <div>
      <div>{t('dispatch.from', { name: sender.name })}</div>
      {answers !== undefined && (
        <div>
          {t('dispatch.answers')} <Link to={paths.record(answers.collection, answers.id)}>{answers.number}</Link>{' '}
          {answers.subject}
        </div>
      )}
      {recalls.map((recall) => (
        <Note key={recall} tone="bad" title={t(`dispatch.recall.${recall}`)} />
      ))}
    </div>
  )
}
