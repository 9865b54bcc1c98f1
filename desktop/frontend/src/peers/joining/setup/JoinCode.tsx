// A new PC shows a code, and waits until an administrator has typed it on the office's main machine.
import { useMutation, useQuery } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { LiteralInput } from '../../../base/ui/literal'
import type { Api } from '../../../base/api/client'
import { pick, useWords } from '../../../base/i18n'
import { Form } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import css from '../../../base/ui/settings.module.css'
import { opened } from './opened'
import { setupCalls } from './calls'
import { setupTexts } from './texts'

const lookMs = 1000

type Props = { api: Api; secret: string; onJoined: () => void }

export function JoinCode({ api, secret, onJoined }: Props) {
  const { t, language } = useWords(setupTexts)
  const { data: now, error } = useQuery({
    queryKey: ['join-code'],
    queryFn: () => api.with(setupCalls).joinCode(secret),
    gcTime: 0,
    refetchInterval: ({ state }) => (state.data?.state === 'joined' ? false : lookMs),
    refetchIntervalInBackground: true,
  })
  const [address, setAddress] = useState('')
  const call = useMutation({ mutationFn: (typed: string) => api.with(setupCalls).joinCode(secret, typed) })
  const joined = now?.state === 'joined'
  useEffect(() => {
    if (joined) void opened(api).then(onJoined)
  }, [joined]) // eslint-disable-line react-hooks/exhaustive-deps -- once
  if (joined) return <p role="status">{t('enter.opening')}</p>
  if (now === undefined) return error !== null && <ProblemNote error={error} />
  return (
    <>
      <p>{t('enter.showCode')}</p>
      <p className={`${css.code} ${css.long}`} data-join-code>
        {now.code}
      </p>
      {now.problem !== null && (
        <Note tone="bad" title={t('enter.failed')} alert>
          <p>{pick(now.problem, language)}</p>
        </Note>
      )}
      <details>
        <summary>{t('enter.notFound')}</summary>
        <Form onSubmit={() => call.mutate(address.trim())} mutation={call} submitLabel={t('enter.call')}>
          <LiteralInput
            label={t('enter.address')}
            description={t('enter.addressShown')}
            value={address}
            onChange={(event) => setAddress(event.currentTarget.value)}
            name="main-address"
            maxLength={255}
          />
          {call.isSuccess && (
            <p role="status">
              {call.variables === '' ? t('enter.looking') : t('enter.calling', { address: call.variables })}
            </p>
          )}
        </Form>
      </details>
    </>
  )
}
