// Which programs may use this machine. A token's secret is shown once.
import { Button, Checkbox, TextInput } from '@mantine/core'
import { useState } from 'react'
import { useSendOnce } from '../../../base/api/idempotency'
import { useApi, useNode, useWrite } from '../../../base/api/queries'
import { dayMs, officeOffsetMs, readDay, showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { useNow } from '../../../base/api/useNow'
import { SeparateRights } from '../staff/OfficerLimits'
import { Part } from '../../../base/ui/Part'
import { useSetting } from '../../../base/api/settings'
import { DateField } from '../../../base/ui/DateField'
import { Dialog } from '../../../base/ui/Dialog'
import { Form } from '../../../base/ui/Form'
import { Icon } from '../../../base/ui/icons'
import { Table, type Column } from '../../../base/ui/Table'
import css from './programs.module.css'
import { type Token, type TokenScope, tokensCalls } from './calls'
import { byWhom } from '../../audit/auditlog/byWhom'
import { auditLogTexts } from '../../audit/auditlog/texts'
import { tokensTexts } from './texts'

type Offered = { id: string; name: string }[]

export function TokensPage() {
  const { t, label } = useWords(tokensTexts)
  const list = useSetting(tokensCalls, 'tokens')
  const [open, setOpen] = useState<'new' | Token | null>(null)
  const close = () => setOpen(null)
  const offered = list.data?.collections.map((c) => ({ id: c.id, name: label(c.label) })) ?? []
  return (
    <Part
      title={t('settings.tokens')}
      hint={t('settings.tokensHint')}
      action={
        <Button leftSection={<Icon name="plus" />} onClick={() => setOpen('new')}>
          {t('programs.add')}
        </Button>
      }
    >
      <Tokens tokens={list.data?.tokens} error={list.error} offered={offered} revoke={setOpen} />
      <Dialog
        opened={open !== null}
        onClose={close}
        size="lg"
        title={open === null || open === 'new' ? t('programs.add') : t('programs.revokeOf', { name: open.name })}
        closeOnClickOutside={false}
      >
        {open === 'new' ? (
          <NewToken offered={offered} onDone={close} />
        ) : (
          open !== null && <Revoke name={open.name} onDone={close} />
        )}
      </Dialog>
    </Part>
  )
}

type TokensProps = { tokens: Token[] | undefined; error: unknown; offered: Offered; revoke: (token: Token) => void }

function Tokens({ tokens, error, offered, revoke }: TokensProps) {
  const { t } = useWords(auditLogTexts, tokensTexts)
  const columns: Column<Token>[] = [
    { id: 'name', header: t('programs.name'), value: ({ name }) => name },
    {
      id: 'rights',
      header: t('programs.rights'),
      value: ({ rights, commands = [] }) =>
        [...rights.map((right) => t(`programs.right.${right}`)), ...commands.map((name) => `vungxa ${name}`)].join(
          ', ',
        ),
      detail: ({ collections }) => collections.map((id) => offered.find((c) => c.id === id)?.name ?? id).join(', '),
    },
    {
      id: 'made',
      header: t('programs.made'),
      kind: 'moment',
      value: ({ made_ms }) => made_ms,
      detail: ({ by }) => byWhom(by, t),
    },
    { id: 'expires', header: t('programs.expires'), kind: 'moment', value: ({ expires_ms }) => expires_ms ?? '' },
    {
      id: 'revoke',
      header: '',
      kind: 'actions',
      cell: (token) =>
        token.revoked_ms === undefined ? (
          <Button
            variant="default"
            aria-label={t('programs.revokeOf', { name: token.name })}
            onClick={() => revoke(token)}
          >
            {t('programs.revoke')}
          </Button>
        ) : (
          t('programs.revoked', { at: showMoment(token.revoked_ms) })
        ),
    },
  ]
  return (
    <Table
      label={t('settings.tokens')}
      columns={columns}
      rows={tokens}
      error={error}
      empty={t('programs.none')}
      rowKey={({ name, made_ms }) => `${name} ${made_ms}`}
      rowProps={({ revoked_ms }) => ({ tone: revoked_ms === undefined ? undefined : 'muted' })}
    />
  )
}

function useChange<T>(change: () => Promise<T>) {
  return useWrite(['office'], change, { gcTime: 0 })
}

/** The separate rights of a token. A new one has none of them until they are ticked. */
const separate: NonNullable<TokenScope['withheld']> = ['delete', 'deleted', 'fee']

function NewToken({ offered, onDone }: { offered: Offered; onDone: () => void }) {
  const { t } = useWords(tokensTexts)
  const api = useApi(tokensCalls)
  const once = useSendOnce()
  const choices =
    useNode().data?.read_only === true ? (['read', 'figures'] as const) : (['read', 'write', 'figures'] as const)
  const [name, setName] = useState('')
  const [rights, setRights] = useState<TokenScope['rights']>(['read'])
  const [collections, setCollections] = useState<string[]>([])
  const [withheld, setWithheld] = useState(separate)
  const reads = rights.some((right) => right !== 'figures')
  const [until, setUntil] = useState('')
  const [tried, setTried] = useState(false)
  const lastDay = readDay(until, useNow() ?? 0)
  const wrongDay = until.trim() !== '' && lastDay === null
  const expiry = lastDay === null ? {} : { expires_ms: Date.parse(lastDay) + dayMs - officeOffsetMs - 1 }
  const scope = { name: name.trim(), rights, collections: reads ? collections : [], withheld, ...expiry }
  const make = useChange(() => once(scope, (key) => api.makeToken(scope, key)))
  const submit = () => {
    setTried(true)
    if (!wrongDay) make.mutate()
  }
  if (make.isSuccess)
    return (
      <>
        <TextInput
          label={t('programs.secret', { name })}
          description={t('programs.secretHint')}
          readOnly
          autoFocus
          value={make.data.secret}
          onFocus={(e) => e.currentTarget.select()}
        />
        <div>
          <Button onClick={onDone}>{t('app.close')}</Button>
        </div>
      </>
    )
  return (
    <Form onSubmit={submit} mutation={make} submitLabel={t('programs.add')} onCancel={onDone}>
      <TextInput
        label={t('programs.name')}
        description={t('programs.nameHint')}
        data-autofocus
        autoComplete="off"
        value={name}
        onChange={(e) => setName(e.currentTarget.value)}
      />
      <Checkbox.Group
        label={t('programs.rights')}
        value={rights}
        onChange={(chosen) => setRights(choices.filter((right) => chosen.includes(right)))}
      >
        <div className={css.choices}>
          {choices.map((right) => (
            <Checkbox key={right} value={right} label={t(`programs.right.${right}`)} />
          ))}
        </div>
      </Checkbox.Group>
      {reads && (
        <SeparateRights
          rights={rights.includes('write') ? separate : ['deleted']}
          withheld={withheld}
          onChange={(next) => setWithheld(rights.includes('write') ? next : ['delete', 'fee', ...next])}
        />
      )}
      {reads && (
        <Checkbox.Group
          label={t('programs.collections')}
          description={t('programs.collectionsHint')}
          value={collections}
          onChange={setCollections}
        >
          <div className={css.choices}>
            {offered.map((c) => (
              <Checkbox key={c.id} value={c.id} label={c.name} />
            ))}
          </div>
        </Checkbox.Group>
      )}
      <DateField
        label={t('programs.until')}
        description={t('programs.untilHint')}
        error={tried && wrongDay && t('programs.untilWrong')}
        typed={until}
        onType={setUntil}
      />
    </Form>
  )
}

function Revoke({ name, onDone }: { name: string; onDone: () => void }) {
  const { t } = useWords(tokensTexts)
  const api = useApi(tokensCalls)
  const revoke = useChange(() => api.revokeToken(name))
  return (
    <Form
      onSubmit={() => revoke.mutate(undefined, { onSuccess: onDone })}
      mutation={revoke}
      submitLabel={t('programs.revoke')}
      onCancel={onDone}
    >
      <p>{t('programs.revokeHint')}</p>
    </Form>
  )
}
