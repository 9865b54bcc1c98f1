// A sign-in name that two machines gave while they were apart: the alert, and the form that settles it.
import { Button, Radio } from '@mantine/core'
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useRights } from '../../../base/api/queries'
import { useSetting } from '../../../base/api/settings'
import type { Schema } from '../../../base/api/types'
import { showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Alert } from '../../../base/ui/alerts'
import { Form } from '../../../base/ui/Form'
import { Link, paths } from '../../../base/ui/router'
import { useSession } from '../../../base/ui/session'
import { type NameCollision, officersCalls } from './calls'
import { officersFirstTexts } from './texts.first'

export function CollisionAlert() {
  const { t } = useWords(officersFirstTexts)
  const all = useSetting(officersCalls, 'nameCollisions').data ?? []
  const manages = useRights().may('manage')
  const waiting = all.filter(({ undecided, retired }) => undecided || (retired && !manages))
  if (waiting.length === 0) return null
  if (!manages)
    return (
      <Alert tone="bad" urgency="account">
        {t(waiting[0]?.undecided ? 'collision.own' : 'collision.ownRetired')}
      </Alert>
    )
  return (
    <Alert tone="bad" urgency="account">
      <span>
        {t('collision.alert', { names: waiting.map(({ id }) => id).join(', ') })}{' '}
        <Link to={paths.setting('officers')}>{t('collision.settle')}</Link>
      </span>
    </Alert>
  )
}

type Props = { schema: Schema; collision: NameCollision; onDone: () => void }

export function CollisionForm({ schema, collision: { id, people, undecided, retired }, onDone }: Props) {
  const { t, label } = useWords(officersFirstTexts)
  const api = useApi(officersCalls)
  const client = useQueryClient()
  const isOwn = useSession().session.officer.id === id
  const [answer, setAnswer] = useState('')
  const [self, setSelf] = useState('')
  const separate = answer === 'separate'
  const settle = useMutation({
    mutationFn: () => api.settleCollision(id, { separate, self, seen: people.map((one) => one.fingerprint) }),
    gcTime: 0,
    onSuccess: ({ code }) => {
      // Her session has ended with the old name, so the code signs her in to her new account.
      if (code !== undefined) location.hash = `code=${code}`
      else void client.invalidateQueries({ queryKey: ['office'] })
      if (!separate) onDone()
    },
  })
  const described = people.map(({ name, post, roles, left }) => {
    const held = schema.roles.filter((role) => roles.includes(role.id)).map((role) => label(role.label))
    const gone = left === undefined ? '' : t('officers.left', { day: showDate(left) })
    return [name, post, held.join(', '), gone].filter(Boolean).join(' · ')
  })
  const list = (
    <ul>
      {people.map(({ fingerprint }, i) => (
        <li key={fingerprint}>
          {described[i]} {settle.isSuccess && <b>→ {settle.data.officers[i]}</b>}
        </li>
      ))}
    </ul>
  )
  if (settle.isSuccess)
    return (
      <>
        {list}
        <p>{t('collision.next')}</p>
        <div>
          <Button onClick={onDone} autoFocus>
            {t('app.close')}
          </Button>
        </div>
      </>
    )
  return (
    <Form
      onSubmit={() => settle.mutate()}
      mutation={settle}
      disabled={answer === '' || (separate && isOwn && self === '')}
      onCancel={onDone}
    >
      <p>{t('collision.cause', { id })}</p>
      {list}
      <Radio.Group label={t('collision.question')} value={answer} onChange={setAnswer}>
        <Radio value="separate" label={t('collision.several')} description={t('collision.severalHint')} mt={6} />
        {undecided && !retired && (
          <Radio
            value="same"
            label={t('collision.one')}
            description={t('collision.oneHint', { first: described[0] })}
            mt={6}
          />
        )}
      </Radio.Group>
      {separate && isOwn && (
        <Radio.Group label={t('collision.self')} description={t('collision.selfHint')} value={self} onChange={setSelf}>
          {people.map(({ fingerprint }, i) => (
            <Radio key={fingerprint} value={fingerprint} label={described[i]} mt={6} />
          ))}
        </Radio.Group>
      )}
    </Form>
  )
}
