// Who waits for the province's key: its passphrase, typed once, certifies all of them.
import { Button, PasswordInput } from '@mantine/core'
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState, type SyntheticEvent } from 'react'
import { useApi } from '../api/queries'
import type { Certifying, ProvinceCommunes } from '../api/types'
import { showMoment } from '../format/time'
import { pick, useWords } from '../i18n'
import node from '../node/node.module.css'
import { Note } from '../ui/Note'
import { ProblemNote } from '../ui/ProblemNote'
import css from './province.module.css'

export function Certify({ province, waits }: { province: ProvinceCommunes; waits: number }) {
  const { t } = useWords()
  const api = useApi()
  const client = useQueryClient()
  const [passphrase, setPassphrase] = useState('')
  const certify = useMutation({
    mutationFn: () => api.certify({ passphrase }),
    onSuccess: () => setPassphrase(''),
    onSettled: () => client.invalidateQueries({ queryKey: ['province'] }),
  })
  const submit = (event: SyntheticEvent) => {
    event.preventDefault()
    if (passphrase !== '' && !certify.isPending) certify.mutate()
  }
  return (
    <>
      {certify.isSuccess && <Done done={certify.data} />}
      {certify.isError && <ProblemNote error={certify.error} />}
      {province.open_ms !== null && (
        <Note tone="plain">{t('invite.open', { until: showMoment(province.open_ms) })}</Note>
      )}
      {(waits > 0 || province.requests > 0) && (
        <form className={node.card} onSubmit={submit} data-waits={waits}>
          {waits > 0 && <h2>{t('invite.waiting', { n: waits })}</h2>}
          {province.requests > 0 && <h2>{t('invite.requests', { n: province.requests })}</h2>}
          <p>{t(province.key === 'here' ? 'invite.waitingHow' : 'invite.away')}</p>
          <div className={css.form}>
            <PasswordInput
              className={css.passphrase}
              label={t('invite.passphrase')}
              name="passphrase"
              autoComplete="off"
              value={passphrase}
              onChange={(e) => setPassphrase(e.currentTarget.value)}
            />
            <Button type="submit" loading={certify.isPending}>
              {t('invite.certify')}
            </Button>
          </div>
        </form>
      )}
    </>
  )
}

function Done({ done }: { done: Certifying }) {
  const { t, language } = useWords()
  return (
    <Note tone={done.problems.length > 0 ? 'wait' : 'plain'} alert>
      {t('invite.certified', { n: done.certified })} {done.answers > 0 && t('invite.answers', { n: done.answers })}
      {done.problems.map((problem) => (
        <p key={problem.vi}>{pick(problem, language)}</p>
      ))}
    </Note>
  )
}
