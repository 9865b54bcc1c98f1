// The chance of being late, in words and with its main reason.
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { readsWork } from '../../../base/api/changes'
import { useApi } from '../../../base/api/queries'
import type { Rec } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import css from './ai.module.css'
import { SuggestionMark } from './Suggested'
import { useSuggests } from './switches'
import { type Delay, type Delays, suggestCalls } from './calls'
import { suggestTexts } from './texts'

/** A request of its own, so that the list never waits for the model. Undefined until known, and when switched off. */
export function useDelays(of: { collection: string; id: string }[], wanted = true): Delays | undefined {
  const api = useApi(suggestCalls)
  const records = of.map(({ collection, id }) => ({ collection, id }))
  const enabled = useSuggests('late') && wanted
  const { data } = useQuery({
    queryKey: ['records', 'delays', records],
    ...readsWork,
    queryFn: () => api.delays(records),
    enabled,
    placeholderData: keepPreviousData,
    refetchInterval: 60_000,
  })
  return enabled ? data : undefined
}

function DelayWords({ delay: { level, chance, why } }: { delay: Delay }) {
  const { t, label } = useWords(suggestTexts)
  const inTen = Math.min(9, Math.round(chance * 10))
  return (
    <span className={css.delay} data-delay={level}>
      <SuggestionMark /> <b>{t(`ai.late.${level}`)}</b> (
      {inTen === 0 ? t('ai.late.rarely') : t('ai.late.inTen', { inTen })}){level !== 'low' && `: ${label(why)}`}
    </span>
  )
}

export function RecordDelay({ record }: { record: Rec }) {
  const delay = useDelays([record])?.chances.find(({ id }) => id === record.id)
  return delay && <DelayWords delay={delay} />
}
