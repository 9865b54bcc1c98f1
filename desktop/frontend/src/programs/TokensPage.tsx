// Which programs may use this machine. A token's secret is shown once.
import { Button, Checkbox, Modal, TextInput } from '@mantine/core'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useSendOnce } from '../api/idempotency'
import type { Token, TokenScope } from '../api/programs'
import { useApi, useNode } from '../api/queries'
import { showMoment } from '../format/time'
import { useWords } from '../i18n'
import node from '../node/node.module.css'
import { byWhom } from '../settings/ActsPage'
import { Part } from '../settings/Part'
import settings from '../settings/settings.module.css'
import dialog from '../ui/dialog.module.css'
import { Icon } from '../ui/icons'
import { ProblemNote } from '../ui/ProblemNote'
import { Reading } from '../ui/Reading'
import css from './programs.module.css'

type Offered = { id: string; name: string }[]

export function TokensPage() {
  const { t, label } = useWords()
  const api = useApi()
  const list = useQuery({ queryKey: ['office', 'tokens'], queryFn: api.tokens })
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
      {list.isError && <ProblemNote error={list.error} />}
      {list.isPending && <Reading />}
      {list.data !== undefined && <Table tokens={list.data.tokens} offered={offered} revoke={setOpen} />}
      <Modal
        opened={open !== null}
        onClose={close}
        size="lg"
        title={open === null || open === 'new' ? t('programs.add') : t('programs.revokeOf', { name: open.name })}
        closeButtonProps={{ 'aria-label': t('app.close') }}
      >
        {open === 'new' ? (
          <NewToken offered={offered} onDone={close} />
        ) : (
          open !== null && <Revoke name={open.name} onDone={close} />
        )}
      </Modal>
    </Part>
  )
}

function Table({ tokens, offered, revoke }: { tokens: Token[]; offered: Offered; revoke: (token: Token) => void }) {
  const { t } = useWords()
  if (tokens.length === 0) return <p>{t('programs.none')}</p>
  return (
    <table className={node.table}>
      <thead>
        <tr>
          {(['name', 'rights', 'made'] as const).map((column) => (
            <th key={column} scope="col">
              {t(`programs.${column}`)}
            </th>
          ))}
          <td />
        </tr>
      </thead>
      <tbody>
        {tokens.map((token) => (
          <tr
            key={`${token.name} ${token.made_ms}`}
            className={token.revoked_ms === undefined ? undefined : settings.gone}
          >
            <th scope="row">{token.name}</th>
            <td>
              {token.rights.map((right) => t(`programs.right.${right}`)).join(', ')}
              <small>{token.collections.map((id) => offered.find((c) => c.id === id)?.name ?? id).join(', ')}</small>
            </td>
            <td>
              {showMoment(token.made_ms)}
              <small>{byWhom(token.by, t)}</small>
            </td>
            <td>
              <div className={settings.row}>
                {token.revoked_ms === undefined ? (
                  <Button
                    variant="default"
                    aria-label={t('programs.revokeOf', { name: token.name })}
                    onClick={() => revoke(token)}
                  >
                    {t('programs.revoke')}
                  </Button>
                ) : (
                  t('programs.revoked', { at: showMoment(token.revoked_ms) })
                )}
              </div>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function useChange<T>(change: () => Promise<T>) {
  const client = useQueryClient()
  return useMutation({
    mutationFn: change,
    gcTime: 0,
    onSettled: () => client.invalidateQueries({ queryKey: ['office'] }),
  })
}

function NewToken({ offered, onDone }: { offered: Offered; onDone: () => void }) {
  const { t } = useWords()
  const api = useApi()
  const once = useSendOnce()
  const choices =
    useNode().data?.read_only === true ? (['read', 'figures'] as const) : (['read', 'write', 'figures'] as const)
  const [name, setName] = useState('')
  const [rights, setRights] = useState<TokenScope['rights']>(['read'])
  const [collections, setCollections] = useState<string[]>([])
  const reads = rights.some((right) => right !== 'figures')
  const scope = { name: name.trim(), rights, collections: reads ? collections : [] }
  const make = useChange(() => once(scope, (key) => api.makeToken(scope, key)))
  if (make.isSuccess)
    return (
      <div className={dialog.fields}>
        <TextInput
          label={t('programs.secret', { name })}
          description={t('programs.secretHint')}
          readOnly
          autoFocus
          value={make.data.secret}
          onFocus={(e) => e.currentTarget.select()}
        />
        <div className={dialog.buttons}>
          <Button onClick={onDone}>{t('app.close')}</Button>
        </div>
      </div>
    )
  return (
    <form
      className={dialog.fields}
      onSubmit={(event) => {
        event.preventDefault()
        make.mutate()
      }}
    >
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
      {make.isError && <ProblemNote error={make.error} />}
      <div className={dialog.buttons}>
        <Button type="submit" loading={make.isPending}>
          {t('programs.add')}
        </Button>
      </div>
    </form>
  )
}

function Revoke({ name, onDone }: { name: string; onDone: () => void }) {
  const { t } = useWords()
  const api = useApi()
  const revoke = useChange(() => api.revokeToken(name))
  return (
    <div className={dialog.fields}>
      <p>{t('programs.revokeHint')}</p>
      {revoke.isError && <ProblemNote error={revoke.error} />}
      <div className={dialog.buttons}>
        <Button loading={revoke.isPending} onClick={() => revoke.mutate(undefined, { onSuccess: onDone })}>
          {t('programs.revoke')}
        </Button>
      </div>
    </div>
  )
}
