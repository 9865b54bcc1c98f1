// This machine's proxy, a new address of its server, and the ways to the server that result.
import { Button, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { LiteralInput, PasswordInput } from '../../base/ui/literal'
import { useApi, useWrite } from '../../base/api/queries'
import type { components } from '../../base/api/schema'
import { pick, useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { FieldGrid, Form } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Table, type Column } from '../../base/ui/Table'
import { type Way, waysCalls } from './calls'
import { addressesTexts } from '../addresses/texts'
import { waysTexts } from './texts'

type Settings = components['schemas']['ConnectionSettings']

const lookMs = 3_000

/** Folded away, since most offices need none of it. The node is asked only while it is open. */
export function Connection({ joined }: { joined: boolean }) {
  const { t } = useWords(waysTexts)
  const [open, setOpen] = useState(false)
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{t('connection.title')}</summary>
      {open && <Opened joined={joined} />}
    </details>
  )
}

function Opened({ joined }: { joined: boolean }) {
  const api = useApi(waysCalls)
  const settings = useQuery({ queryKey: ['connection'], queryFn: api.connection, refetchInterval: lookMs })
  if (settings.data === undefined) return settings.isError && <ProblemNote error={settings.error} />
  return (
    <Card>
      <SettingsForm stored={settings.data} joined={joined} />
      {settings.data.ways.length > 0 && <Ways ways={settings.data.ways} />}
    </Card>
  )
}

type Typed = { address?: string; proxy?: string; user?: string; password?: string }

function SettingsForm({ stored, joined }: { stored: Settings; joined: boolean }) {
  const { t } = useWords(waysTexts)
  const api = useApi(waysCalls)
  const [typed, setTyped] = useState<Typed>({})
  const save = useWrite(['connection'], api.changeConnection, { gcTime: 0, onSuccess: () => setTyped({}) })
  const { address = stored.address, proxy = stored.proxy, user = stored.proxy_user, password = '' } = typed
  const dirty = Object.keys(typed).length > 0
  const keepsPassword = stored.has_password && proxy === stored.proxy && user === stored.proxy_user
  const field = (name: keyof Typed, value: string) => ({
    name: `connection-${name}`,
    value,
    autoComplete: name === 'password' ? 'new-password' : 'off',
    spellCheck: false,
    onChange: (event: { currentTarget: { value: string } }) =>
      setTyped({ ...typed, [name]: event.currentTarget.value }),
  })
  return (
    <Form
      mutation={save}
      dirty={dirty}
      onSubmit={() => save.mutate({ ...(joined && { address }), proxy, proxy_user: user, proxy_password: password })}
      actions={save.isSuccess && !dirty && <span role="status">{t('connection.saved')}</span>}
    >
      <p>{t('connection.about')}</p>
      <LiteralInput
        label={t('connection.proxy')}
        description={t('connection.proxyHint')}
        placeholder="proxy.tinh.gov.vn:3128"
        {...field('proxy', proxy)}
      />
      {proxy.trim() !== '' && (
        <FieldGrid>
          <TextInput label={t('connection.user')} {...field('user', user)} />
          <PasswordInput
            label={t('connection.password')}
            placeholder={keepsPassword ? t('connection.passwordKept') : ''}
            {...field('password', password)}
          />
        </FieldGrid>
      )}
      {joined && (
        <LiteralInput
          label={t('connection.address')}
          description={t('connection.addressHint')}
          placeholder="https://vungxa.tinh.gov.vn"
          {...field('address', address)}
        />
      )}
    </Form>
  )
}

function Ways({ ways }: { ways: Way[] }) {
  const { t, language } = useWords(addressesTexts, waysTexts)
  const api = useApi(waysCalls)
  const probe = useMutation({ mutationFn: (way: Way) => api.probeWay(way) })
  const columns: Column<Way>[] = [
    {
      id: 'address',
      header: t('connection.way'),
      value: ({ address }) => address,
      detail: ({ kind, proxy }) =>
        proxy === undefined ? t(`connection.kinds.${kind}`) : t('connection.through', { proxy }),
    },
    { id: 'source', header: t('connection.source'), value: ({ source }) => t(`connection.sources.${source}`) },
    {
      id: 'worked',
      header: t('addresses.state'),
      kind: 'badge',
      cell: ({ worked }) => worked && <Chip tone="plain">{t('connection.worked')}</Chip>,
    },
    {
      id: 'test',
      header: t('connection.test'),
      kind: 'actions',
      cell: (way) => (
        <Button variant="default" onClick={() => probe.isPending || probe.mutate(way)}>
          {t('connection.test')}
        </Button>
      ),
    },
  ]
  const address = probe.variables?.address ?? ''
  return (
    <>
      <b>{t('connection.ways')}</b>
      <Table label={t('connection.ways')} columns={columns} rows={ways} rowKey={(_, index) => index} />
      {probe.isError && <ProblemNote error={probe.error} />}
      <div role="status">
        {probe.isPending && t('connection.testing')}
        {probe.data?.works === true && <Note tone="plain">{t('connection.works', { address })}</Note>}
        {probe.data?.works === false && (
          <Note tone="wait" title={t('connection.fails', { address })}>
            {pick(probe.data, language)}
          </Note>
        )}
      </div>
    </>
  )
}
