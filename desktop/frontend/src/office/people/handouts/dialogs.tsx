// Adding a row to a hand-out, attaching its signed sheets, and closing it.
import { NativeSelect, Radio, Stack, TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { newKey } from '../../../base/api/idempotency'
import { useRecord, useSchema, useSearchPage, useApi } from '../../../base/api/queries'
import { dotted } from '../../../base/format/text'
import { showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Dialog } from '../../../base/ui/Dialog'
import { FormDialog } from '../../../base/ui/Form'
import { Loaded } from '../../../base/ui/Page'
import { FilesPanel } from '../../../feature/record/FilesPanel'
import { showAmount } from './amounts'
import { handoutsCalls, useAct, type Handout } from './calls'
import { handoutsTexts } from './texts'

type Props = { handout: Handout; close: () => void }

export function AddDialog({ handout, close }: Props) {
  const { t } = useWords(handoutsTexts)
  const [typedId] = useState(newKey)
  const [form, setForm] = useState({ name: '', id: '', hamlet: '', reason: '' })
  const register = handout.people ? 'residents' : 'households'
  const found = useSearchPage(register, { text: form.name, limit: 8 }, form.name.trim() !== '').data?.items ?? []
  const hamlets = useSchema().data?.code_lists['Thon']?.items ?? []
  const listed = new Set(handout.hamlets.flatMap(({ rows }) => rows.filter((row) => !row.removed).map(({ id }) => id)))
  const act = useAct(handout, close)
  const typed = form.id === typedId && { receiver: form.name, hamlet: form.hamlet }
  return (
    <FormDialog
      title={t('handouts.add')}
      onClose={close}
      mutation={act}
      disabled={form.id === ''}
      onSubmit={() => act.mutate({ action: 'add', rows: { [form.id]: 0 }, reason: form.reason, ...typed })}
    >
      <TextInput
        data-autofocus
        label={t('handouts.field.name')}
        value={form.name}
        onChange={(event) => setForm({ ...form, name: event.currentTarget.value, id: '' })}
      />
      {form.name.trim() !== '' && (
        <Radio.Group aria-label={t('handouts.add')} value={form.id} onChange={(id) => setForm({ ...form, id })}>
          <Stack gap="xs">
            {found.map(({ id, title, values }) => {
              const hamlet = hamlets.find(({ code }) => code === values['Thon'])?.label.vi
              const details = ['NgaySinh', 'NamSinh', 'MaHo', 'DiaChi'].map((name) => String(values[name] ?? ''))
              const label = dotted(title, hamlet, ...details, listed.has(id) && t('handouts.listed'))
              return <Radio key={id} value={id} label={label} disabled={listed.has(id)} />
            })}
            <Radio value={typedId} label={t('handouts.withoutRecord')} />
          </Stack>
        </Radio.Group>
      )}
      {typed && (
        <NativeSelect
          label={t('handouts.hamlet')}
          value={form.hamlet}
          onChange={(event) => setForm({ ...form, hamlet: event.currentTarget.value })}
          data={[
            { value: '', label: t('handouts.noHamlet') },
            ...hamlets
              .filter(({ successor }) => !successor)
              .map(({ code, label }) => ({ value: code, label: label.vi })),
          ]}
        />
      )}
      {handout.begun && <Reason value={form.reason} set={(reason) => setForm({ ...form, reason })} />}
    </FormDialog>
  )
}

function Reason({ value, set }: { value: string; set: (reason: string) => void }) {
  const label = useWords(handoutsTexts).t('handouts.reason')
  return <TextInput name="reason" label={label} value={value} onChange={(event) => set(event.currentTarget.value)} />
}

export function ClosingDialog({ handout, close }: Props) {
  const { t, language } = useWords(handoutsTexts)
  const [reason, setReason] = useState('')
  const act = useAct(handout, close)
  const [action] = useState<'close' | 'reopen'>(handout.closed ? 'reopen' : 'close')
  const { low, high, unpaid } = handout.totals
  return (
    <FormDialog
      title={t(`handouts.${action}`)}
      submitLabel={t(`handouts.${action}`)}
      onClose={close}
      mutation={act}
      onSubmit={() => act.mutate({ action, reason, seen: handout.version })}
    >
      <p>{t('handouts.closing', { paid: showAmount(handout, language, low, high), n: unpaid })}</p>
      {handout.history?.map(({ id, kind, officer, day, reason: why }) => (
        <p key={id}>{dotted(t(`handouts.entry.${kind}`), officer, showDate(day), why)}</p>
      ))}
      {action === 'reopen' && <Reason value={reason} set={setReason} />}
    </FormDialog>
  )
}

export function FilesDialog({ handout, first, writes, close }: Props & { first: string | undefined; writes: boolean }) {
  const { t } = useWords(handoutsTexts)
  const api = useApi(handoutsCalls)
  const [hamlet, setHamlet] = useState(first ?? handout.hamlets[0]?.code ?? '')
  const sheets = handout.hamlets.find(({ code }) => code === hamlet)?.sheets ?? []
  // The record that takes the files is made when it is first needed. Asking again changes nothing.
  const made = useQuery({
    queryKey: ['handout-sheet', handout.id, hamlet],
    queryFn: () => api.changeHandout(handout.id, { action: 'sheet', hamlet }),
    enabled: writes && sheets.length === 0,
  })
  return (
    <Dialog title={t('handouts.files')} size="lg" onClose={close}>
      <NativeSelect
        label={t('handouts.hamlet')}
        value={hamlet}
        onChange={(event) => setHamlet(event.currentTarget.value)}
        data={handout.hamlets.map(({ code, name }) => ({ value: code, label: name || t('handouts.noHamlet') }))}
      />
      {sheets.map((id, i) => (
        <Files key={id} id={id} readOnly={!writes || i > 0} />
      ))}
      {writes && sheets.length === 0 && <Loaded query={made}>{({ id }) => <Files id={id} readOnly={false} />}</Loaded>}
    </Dialog>
  )
}

function Files({ id, readOnly }: { id: string; readOnly: boolean }) {
  const record = useRecord('handout_sheets', id)
  return <Loaded query={record}>{(sheet) => <FilesPanel record={sheet} readOnly={readOnly} />}</Loaded>
}
