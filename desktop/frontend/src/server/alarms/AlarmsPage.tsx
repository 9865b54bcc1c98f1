// Where a province's alarms go, and the token for Prometheus.
import { Button, Group, NativeSelect, TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { LiteralInput, PasswordInput } from '../../base/ui/literal'
import { useApi, useWrite } from '../../base/api/queries'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Dialog } from '../../base/ui/Dialog'
import { Note } from '../../base/ui/Note'
import { Part } from '../../base/ui/Part'
import { FieldGrid, FormDialog } from '../../base/ui/Form'
import { Loaded } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { SettingRows, type ChangeProps, type SettingRow } from '../../office/rules/SettingRows'
import { type Alarms, type Channels, alarmsCalls } from './calls'
import { alarmsTexts } from './texts'

type Channel = Alarms['deliveries'][number]['channel']

/** The rest of a webhook's address is often its secret. */
const hostOf = (address: string) => /\/\/(?:[^/@]*@)?([^/?#]+)/.exec(address)?.[1] ?? address

export function AlarmsPage() {
  const { t } = useWords(alarmsTexts)
  const api = useApi(alarmsCalls)
  const query = useQuery({ queryKey: ['offices', 'alarms'], queryFn: api.alarms, refetchInterval: 5_000 })
  return (
    <Part title={t('settings.alarms')} hint={t('settings.alarmsHint')}>
      <Loaded query={query}>{(alarms) => <Settings alarms={alarms} />}</Loaded>
    </Part>
  )
}

function Settings({ alarms: { channels, deliveries, metrics_open: open } }: { alarms: Alarms }) {
  const { t } = useWords(alarmsTexts)
  const told = ({ channel, at_ms: at, error }: Alarms['deliveries'][number]) =>
    t(error === '' ? 'alarms.sent' : 'alarms.failed', { by: t(`alarms.by.${channel}`), at: showMoment(at) })
  const row = (channel: Channel, value: string): SettingRow => ({
    name: t(`alarms.channels.${channel}`),
    value,
    remark: deliveries.filter((last) => last.channel === channel && last.error === '').map(told)[0],
    dialog: (props) => <ChannelDialog {...props} channel={channel} channels={channels} />,
  })
  const rows: SettingRow[] = [
    row('mail', channels.server === '' ? '' : channels.to),
    row('webhook', hostOf(channels.webhook)),
    {
      name: 'Prometheus',
      value: open ? t('alarms.metricsOn') : '',
      dialog: (props) => <MetricsDialog {...props} open={open} />,
    },
  ]
  return (
    <>
      {deliveries
        .filter(({ error }) => error !== '')
        .map((last) => (
          <Note key={last.channel} tone="wait" title={told(last)}>
            {last.error}
          </Note>
        ))}
      <SettingRows rows={rows} />
    </>
  )
}

function ChannelDialog({ channel, channels, ...dialog }: ChangeProps & { channel: Channel; channels: Channels }) {
  const { t } = useWords(alarmsTexts)
  const api = useApi(alarmsCalls)
  const [typed, setTyped] = useState<Partial<Channels>>({})
  const form = { ...channels, ...typed }
  const send = async (test: boolean) => {
    await api.setAlarms(form)
    if (test) await api.testAlarms()
  }
  const save = useWrite(['offices'], send, { onSuccess: dialog.onClose })
  const field = (name: keyof Channels) => ({
    label: t(`alarms.${name}`),
    value: form[name] ?? '',
    onChange: (e: { currentTarget: { value: string } }) => setTyped({ ...typed, [name]: e.currentTarget.value }),
  })
  const test = (
    <Button variant="default" disabled={save.isPending} onClick={() => save.mutate(true)}>
      {t('alarms.test')}
    </Button>
  )
  return (
    <FormDialog {...dialog} size="lg" mutation={save} onSubmit={() => save.mutate(false)} actions={test}>
      {channel === 'webhook' ? (
        <LiteralInput {...field('webhook')} placeholder="https://" />
      ) : (
        <FieldGrid>
          <LiteralInput {...field('server')} placeholder={t('alarms.serverHint')} />
          <NativeSelect
            {...field('security')}
            data={[
              { value: 'starttls', label: 'STARTTLS (587)' },
              { value: 'tls', label: 'TLS (465)' },
              { value: 'none', label: t('alarms.plain') },
            ]}
          />
          <LiteralInput {...field('from')} />
          <LiteralInput {...field('to')} placeholder={t('alarms.toHint')} />
          <TextInput {...field('user')} autoComplete="off" />
          <PasswordInput
            {...field('password')}
            autoComplete="new-password"
            placeholder={channels.user === '' ? '' : t('alarms.kept')}
          />
        </FieldGrid>
      )}
    </FormDialog>
  )
}

function MetricsDialog({ open, ...dialog }: ChangeProps & { open: boolean }) {
  const { t } = useWords(alarmsTexts)
  const api = useApi(alarmsCalls)
  const set = useWrite(['offices'], async (on: boolean) => (on ? api.openMetrics() : api.closeMetrics()))
  return (
    <Dialog {...dialog} closeOnClickOutside={false}>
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
      <Group gap="xs">
        <Button variant={open ? 'default' : 'filled'} onClick={() => set.mutate(true)}>
          {t(open ? 'alarms.renew' : 'alarms.open')}
        </Button>
        {open && (
          <Button variant="default" onClick={() => set.mutate(false)}>
            {t('alarms.close')}
          </Button>
        )}
      </Group>
    </Dialog>
  )
}
