// One row of a hand-out: what has happened to it, and all that can be done with it.
import { Autocomplete, Button, TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../../base/api/queries'
import { dotted } from '../../../base/format/text'
import { showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { lazyComponent } from '../../../base/loading'
import { FieldGrid, FormDialog } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { Table, type Column } from '../../../base/ui/Table'
import { privacyFirstTexts } from '../../../privacy/texts.first'
import { residentsCalls } from '../residents/calls'
import { isUnpaid, showAmount, ticksOf } from './amounts'
import { seen, useAct, type Action, type Handout, type Row } from './calls'
import css from './handouts.module.css'
import { handoutsTexts } from './texts'

const CitizenRequest = lazyComponent(() => import('../../../privacy/CitizenRequest'), 'CitizenRequest', {
  quiet: true,
})

type Entry = NonNullable<Row['history']>[number]
type Props = { handout: Handout; row: Row; writes: boolean; close: () => void }

export function RowDialog({ handout, row, writes, close }: Props) {
  const { t, language } = useWords(handoutsTexts, privacyFirstTexts)
  const api = useApi(residentsCalls)
  const [first] = useState({
    money: String(row.due.money),
    quantity: String(row.due.goods).replace('.', ','),
    receiver: row.receiver ?? '',
    reason: '',
    rows: seen([row]),
  })
  const [form, setForm] = useState(first)
  const [asking, setAsking] = useState<NonNullable<Row['typed']>[number]>()
  const act = useAct(handout, close)
  const home = useQuery({
    queryKey: ['records', 'households', 'members', row.household],
    queryFn: () => api.household('households', row.household ?? ''),
    enabled: row.household !== undefined,
  })
  const living = (home.data?.members ?? []).filter(({ status }) => status === 'present').map(({ name }) => name)
  const warnings = row.warnings ?? []
  const ticks = ticksOf(row)
  const isOpen = writes && !handout.closed
  const maySettle = isOpen || (writes && warnings.length > 0)
  const hasNewAmount = form.money !== first.money || form.quantity !== first.quantity
  // A change is sent with the version that its fields came from, and anything else with the one on the screen.
  const send = (action: Action['action'], tick = '') =>
    act.mutate({ ...form, action, tick, ...(action !== 'change' && { rows: seen([row]) }) })
  const button = (action: 'pay' | 'again' | 'remove' | 'keep' | 'two' | 'one' | 'back', tick?: string) => (
    <Button variant="default" disabled={act.isPending || hasNewAmount} onClick={() => send(action, tick)}>
      {t(`handouts.${action}`)}
    </Button>
  )
  const input = (name: 'money' | 'quantity' | 'reason', label: string) => (
    <TextInput
      name={name}
      label={label}
      value={form[name]}
      onChange={(event) => setForm({ ...form, [name]: event.currentTarget.value })}
    />
  )
  const isTwice = ticks.length > 1 && maySettle
  const differ =
    new Set(ticks.map(({ amount }) => JSON.stringify(amount))).size > 1 || ticks.some(({ reason }) => reason)
  const columns: Column<Entry>[] = [
    {
      id: 'kind',
      header: t('handouts.history'),
      value: ({ kind, amount }) =>
        dotted(t(`handouts.entry.${kind}`), ['listed', 'paid'].includes(kind) && showAmount(handout, language, amount)),
      detail: ({ kind, officer, day, receiver, reason, tick, late }) =>
        dotted(
          `${officer}, ${showDate(day)}`,
          receiver && t('handouts.receivedBy', { name: receiver }),
          reason,
          kind === 'paid' && tick === undefined && t('handouts.takenBack'),
          tick === 'repeats' && t('handouts.repeats'),
          late && t('handouts.afterClosing'),
        ),
    },
    {
      id: 'step',
      header: t('handouts.state'),
      kind: 'actions',
      cell: ({ id, tick }) =>
        tick !== undefined &&
        maySettle && (
          <div className={css.bar}>
            {isTwice && differ && button('one', id)}
            {button('back', id)}
          </div>
        ),
    },
  ]
  const names = [...new Set(ticks.map(({ officer }) => officer))].join(', ')
  if (asking) {
    const back = () => setAsking(undefined)
    return <CitizenRequest collection="handout_entries" id={asking.entry} name={asking.name} close={back} />
  }
  return (
    <FormDialog
      title={dotted(row.name || t('handouts.erased'), row.born)}
      size="lg"
      onClose={close}
      mutation={act}
      dirty={form !== first}
      submitLabel={isOpen ? t(row.removed === true ? 'handouts.relist' : 'handouts.change') : null}
      onSubmit={() => send('change')}
      actions={isOpen && (row.removed !== true || warnings.includes('changed_apart')) && button('remove')}
    >
      {warnings.map((kind) => (
        <Note key={kind} tone="wait">
          {t(`handouts.warning.${kind}`, { names })}
        </Note>
      ))}
      {row.history && (
        <Table hideHeader label={t('handouts.history')} columns={columns} rows={row.history} rowKey={({ id }) => id} />
      )}
      {isOpen && (
        <Autocomplete
          name="receiver"
          openOnFocus={warnings.length > 0}
          label={t('handouts.field.receiver')}
          data={[...new Set(living)]}
          value={form.receiver}
          onChange={(receiver) => setForm({ ...form, receiver })}
        />
      )}
      <div className={css.bar}>
        {isOpen && row.removed !== true && button(isUnpaid(row) ? 'pay' : 'again')}
        {isTwice && !differ && button('one')}
        {isTwice && button('two')}
        {maySettle && warnings.some((kind) => kind !== 'ticked_twice' && kind !== 'changed_apart') && button('keep')}
        {row.typed?.map((person) => (
          <Button key={person.entry} variant="default" onClick={() => setAsking(person)}>
            {`${t('privacy.request')}: ${person.name}`}
          </Button>
        ))}
      </div>
      {isOpen && (
        <FieldGrid>
          {input('money', t('handouts.field.money'))}
          {handout.goods !== '' && input('quantity', `${handout.goods} (${handout.unit})`)}
        </FieldGrid>
      )}
      {maySettle && handout.begun && input('reason', t('handouts.field.reason'))}
    </FormDialog>
  )
}
