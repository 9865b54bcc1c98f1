// In the settings: the order and the names of the portal's fields, and what its statuses mean here.
import { ActionIcon, Button, Select, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useSendOnce } from '../../../base/api/idempotency'
import { useAcceptRecord, useApi } from '../../../base/api/queries'
import type { Collection, Schema } from '../../../base/api/types'
import { useNotice } from '../../../base/ui/notices'
import { byFolded } from '../../../base/format/fold'
import { useKeptDraft } from '../../../base/drafts/useKeptDraft'
import { useWords } from '../../../base/i18n'
import { findField } from '../../../base/schema/fields'
import { Part } from '../../../base/ui/Part'
import { Form } from '../../../base/ui/Form'
import { Icon } from '../../../base/ui/icons'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Reading } from '../../../base/ui/Reading'
import { officialField, writeLine, type Line } from './entry'
import { orderRegister, useOrder, type Order } from './order'
import css from './portal.module.css'
import { portalTexts } from './texts'

export function OrderPage({ schema }: { schema: Schema }) {
  const { t } = useWords(portalTexts)
  const { order, proposed, source, error } = useOrder(schema)
  const collection = schema.collections.find(({ fields }) => fields.some(({ name }) => name === officialField))
  return (
    <Part title={t('settings.portal')} hint={t('settings.portalHint')} narrow>
      {error !== null && <ProblemNote error={error} />}
      {order === undefined || collection === undefined ? (
        <Reading />
      ) : (
        <Lines key={JSON.stringify(order)} collection={collection} order={order} proposed={proposed} />
      )}
      {source !== null && <p className={css.source}>{t('portal.noOfficialOrder')}</p>}
    </Part>
  )
}

function Lines({ collection, order, proposed }: { collection: Collection; order: Order; proposed: Order }) {
  const { t, label } = useWords(portalTexts)
  const api = useApi()
  const once = useSendOnce()
  const accept = useAcceptRecord()
  const notice = useNotice()
  const [{ system, lines }, set, draft] = useKeptDraft(order, { name: 'portal-order', title: t('settings.portal') })
  const dirty = JSON.stringify({ system, lines }) !== JSON.stringify(order)
  const save = useMutation({
    mutationFn: () =>
      once([system, lines], (key) => api.create(orderRegister, { HeThong: system, ThuTu: lines.map(writeLine) }, key)),
    onSuccess: (record) => {
      draft.saved()
      accept(record)
      notice(t('officers.saved'))
    },
  })
  const put = (next: Line[]) => set({ system, lines: next })
  const move = (at: number, by: number) => {
    const next = lines.slice()
    next.splice(at + by, 0, ...next.splice(at, 1))
    put(next)
  }
  const nameOf = (name: string) => {
    const field = findField(collection, name)
    return field === undefined ? name : label(field.label)
  }
  return (
    <Form
      className={css.order}
      onSubmit={() => save.mutate()}
      mutation={save}
      draft={draft}
      disabled={!dirty || system.trim() === ''}
      actions={
        <Button variant="default" onClick={() => set(proposed)}>
          {t('portal.proposed')}
        </Button>
      }
    >
      <TextInput
        label={t('portal.system')}
        value={system}
        required
        onChange={(event) => set({ system: event.currentTarget.value, lines })}
      />
      <p className={css.headings} aria-hidden>
        <span>{t('portal.fields')}</span>
        <span>{t('portal.calledThere')}</span>
      </p>
      <ol aria-label={t('portal.fields')}>
        {lines.map((line, at) => (
          <li
            key={`${line.field} ${lines.slice(0, at).filter(({ field }) => field === line.field).length}`}
            data-line={line.field}
          >
            <span>{nameOf(line.field)}</span>
            <TextInput
              aria-label={t('portal.called', { field: nameOf(line.field) })}
              placeholder={nameOf(line.field)}
              value={line.called}
              onChange={(event) =>
                put(lines.map((one, i) => (i === at ? { ...one, called: event.currentTarget.value } : one)))
              }
            />
            <ActionIcon
              aria-label={t('portal.up', { field: nameOf(line.field) })}
              disabled={at === 0}
              onClick={() => move(at, -1)}
            >
              <Icon name="up" />
            </ActionIcon>
            <ActionIcon
              aria-label={t('portal.down', { field: nameOf(line.field) })}
              disabled={at === lines.length - 1}
              onClick={() => move(at, 1)}
            >
              <Icon name="down" />
            </ActionIcon>
            <ActionIcon
              aria-label={t('portal.leaveOut', { field: nameOf(line.field) })}
              onClick={() => put(lines.filter((_, i) => i !== at))}
            >
              <Icon name="cut" />
            </ActionIcon>
          </li>
        ))}
      </ol>
      <Select
        label={t('portal.addField')}
        searchable
        filter={byFolded}
        value={null}
        data={collection.fields.map((field) => ({ value: field.name, label: label(field.label) }))}
        onChange={(field) => field !== null && put([...lines, { field, called: '' }])}
      />
    </Form>
  )
}
