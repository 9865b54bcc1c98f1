// Where a province's alarms go, and the token for Prometheus.
import { Button, NativeSelect, TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { LiteralInput, PasswordInput } from '../../base/ui/literal'
import { useApi } from '../../base/api/queries'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Part } from '../../base/ui/Part'
import { FieldGrid, Form } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import css from '../watch/offices.module.css'
import { useChange } from '../watch/useOffices'
import { type Alarms, type Channels, alarmsCalls } from './calls'
import { watchTexts } from '../watch/texts'
import { alarmsFirstTexts } from './texts.first'
import { alarmsTexts } from './texts'

export function AlarmsPage() {
  const { t } = useWords(alarmsFirstTexts)
  const api = useApi(alarmsCalls)
  const alarms = useQuery({ queryKey: ['offices', 'alarms'], queryFn: api.alarms, refetchInterval: 5_000 })
  return (
    <Part title={t('settings.alarms')} hint={t('settings.alarmsHint')}>
      {alarms.isError && <ProblemNote error={alarms.error} />}
      {alarms.isPending && <Reading />}
      {alarms.data !== undefined && (
        <div className={css.left}>
          <ChannelsForm alarms={alarms.data} />
          <Metrics open={alarms.data.metrics_open} />
        </div>
      )}
    </Part>
  )
}

function ChannelsForm({ alarms }: { alarms: Alarms }) {
  const { t } = useWords(alarmsTexts, watchTexts)
  const api = useApi(alarmsCalls)
  const [form, setForm] = useState(alarms.channels)
  const save = useChange(async (test: boolean) => {
    await api.setAlarms(form)
    if (test) await api.testAlarms()
  })
  const field = (name: keyof Channels) => ({
    label: t(`alarms.${name}`),
    value: form[name] ?? '',
    onChange: (e: { currentTarget: { value: string } }) => setForm({ ...form, [name]: e.currentTarget.value }),
  })
  return (
    <Card title={t('alarms.channels')}>
      <Form
        mutation={save}
        onSubmit={() => save.mutate(false)}
        actions={
          <>
            <Button variant="default" disabled={save.isPending} onClick={() => save.mutate(true)}>
              {t('alarms.test')}
            </Button>
            <span role="status">{save.isSuccess && t('offices.saved')}</span>
          </>
        }
      >
        <FieldGrid>
          <LiteralInput {...field('server')} placeholder={t('alarms.serverHint')} />
          <LiteralInput {...field('from')} />
          <LiteralInput {...field('to')} placeholder={t('alarms.toHint')} />
          <NativeSelect
            {...field('security')}
            data={[
              { value: 'starttls', label: 'STARTTLS (587)' },
              { value: 'tls', label: 'TLS (465)' },
              { value: 'none', label: t('alarms.plain') },
            ]}
          />
          <TextInput {...field('user')} autoComplete="off" />
          <PasswordInput
            {...field('password')}
            autoComplete="new-password"
            placeholder={alarms.channels.user === '' ? '' : t('alarms.kept')}
          />
        </FieldGrid>
        <LiteralInput {...field('webhook')} placeholder="https://" />
      </Form>
      {alarms.deliveries.map(({ channel, at_ms: at, error }) => (
        <Note
          key={channel}
          tone={error === '' ? 'plain' : 'wait'}
          title={t(error === '' ? 'alarms.sent' : 'alarms.failed', {
            by: t(`alarms.by.${channel}`),
            at: showMoment(at),
          })}
        >
          {error}
        </Note>
      ))}
    </Card>
  )
}

function Metrics({ open }: { open: boolean }) {
  const { t } = useWords(alarmsTexts)
  const api = useApi(alarmsCalls)
  const set = useChange(async (on: boolean) => (on ? api.openMetrics() : api.closeMetrics()))
  return (
    <Card title="Prometheus">
      <p>{t(open ? 'alarms.metricsOn' : 'alarms.metricsOff')}</p>
      {set.data !== undefined && (
        <TextInput
          label={t('alarms.token')}
          readOnly
          value={set.data.token}
          onFocus={(e) => e.currentTarget.select()}
        />
      )}
      {set.isError && <ProblemNote error={set.error} />}
      <div className={css.row}>
        <Button variant="default" onClick={() => set.mutate(true)}>
          {t(open ? 'alarms.renew' : 'alarms.open')}
        </Button>
        {open && (
          <Button variant="subtle" onClick={() => set.mutate(false)}>
            {t('alarms.close')}
          </Button>
        )}
      </div>
    </Card>
  )
}
