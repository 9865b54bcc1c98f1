// A machine that has joined an office shows how far the office's records have come.
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useEffect } from 'react'
import type { Api } from '../../../base/api/client'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { type Arriving as Progress, signInCalls } from './calls'
import { signInTexts } from './texts'

const lookMs = 1000

/** How far the records are; null: all are here. */
export function useArriving(api: Api): Progress | null {
  const client = useQueryClient()
  const arriving = useQuery({
    queryKey: ['arriving'],
    queryFn: api.with(signInCalls).arriving,
    refetchInterval: ({ state }) => (state.data === null ? false : lookMs),
  }).data
  const have = arriving?.have
  useEffect(() => {
    void client.invalidateQueries({ queryKey: ['officers'] }) // they come with the records
  }, [have, client])
  return arriving ?? null
}

export function Arriving({ have, of }: Progress) {
  const { t } = useWords(signInTexts)
  const percent = Math.min(99, Math.floor((100 * have) / of))
  const title = t('enter.arriving', { percent })
  return (
    <Note tone="plain" title={title}>
      <progress value={percent} max={100} aria-label={title} style={{ width: '100%' }} />
      <p>{t('enter.arrivingHow')}</p>
    </Note>
  )
}
