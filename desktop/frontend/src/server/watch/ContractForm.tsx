// When an office is expected, how long it may be silent, and whom to call.
import { Button, Checkbox, NumberInput, TextInput } from '@mantine/core'
import { useApi } from '../../base/api/queries'
import type { Office } from '../../base/api/types'
import { useKeptDraft } from '../../base/drafts/useKeptDraft'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { Form } from '../../base/ui/Form'
import { Card } from '../../base/ui/Page'
import css from './offices.module.css'
import { useChange } from './useOffices'
import { expectedText, weekdays } from './words'
import { type Expected, watchCalls } from './calls'
import { watchTexts } from './texts'

export function ContractForm({ office, proposed }: { office: Office; proposed: Expected | null }) {
  const { t } = useWords(watchTexts)
  const api = useApi(watchCalls)
  const [edits, setEdits, draft] = useKeptDraft<Partial<Expected>>(
    {},
    { name: `contract.${office.code}`, title: dotted(t('offices.contract'), office.name) },
  )
  const form = { ...office.expected, ...edits }
  const save = useChange((body: Expected) => api.expectOffice(office.code, body))
  const set = (part: Partial<Expected>) => setEdits((before) => ({ ...before, ...part }))
  const number = (value: string | number, otherwise: number) => (typeof value === 'number' ? value : otherwise)
  const submit = () => {
    // Entering only a telephone number must not stop the learning of habits.
    const same = (['days', 'from', 'to', 'silent_hours'] as const).every((key) => form[key] === office.expected[key])
    const noted = form.phone !== office.expected.phone || form.note !== office.expected.note
    save.mutate(same && noted && !office.set ? { ...form, usual: true } : form, { onSuccess: draft.saved })
  }
  const followHabit = () => {
    const body = { ...form, ...proposed, phone: form.phone, note: form.note, usual: true }
    save.mutate(body, { onSuccess: draft.saved })
    setEdits({ ...body, usual: false })
  }
  const actions = (
    <>
      {office.set && (
        <Button
          variant="default"
          title={proposed === null ? undefined : expectedText(proposed, t)}
          onClick={followHabit}
        >
          {t('offices.habit')}
        </Button>
      )}
      <span role="status">{save.isSuccess && t('offices.saved')}</span>
    </>
  )
  return (
    <Card title={t('offices.contract')}>
      <Form mutation={save} draft={draft} actions={actions} onSubmit={submit}>
        <p className={css.soft}>
          {t(`offices.contractHow.${office.set ? 'set' : proposed === null ? 'usual' : 'habit'}`)}
        </p>
        <fieldset className={css.days}>
          <legend>{t('offices.onDays')}</legend>
          {weekdays.map((day, n) => (
            <Checkbox
              key={day}
              styles={{ label: { paddingInlineStart: 5 } }}
              label={t(`offices.shortDays.${day}`)}
              aria-label={t(`offices.days.${day}`)}
              checked={((form.days >> n) & 1) === 1}
              onChange={() => set({ days: form.days ^ (1 << n) })}
            />
          ))}
        </fieldset>
        <div className={css.fields}>
          <NumberInput
            label={t('offices.from')}
            suffix={` ${t('offices.hourUnit')}`}
            min={0}
            max={23}
            value={form.from}
            onChange={(value) => set({ from: number(value, form.from) })}
          />
          <NumberInput
            label={t('offices.to')}
            suffix={` ${t('offices.hourUnit')}`}
            min={1}
            max={24}
            value={form.to}
            onChange={(value) => set({ to: number(value, form.to) })}
          />
          <NumberInput
            label={t('offices.silent')}
            suffix={` ${t('offices.hourUnit')}`}
            min={1}
            max={2160}
            value={form.silent_hours}
            onChange={(value) => set({ silent_hours: number(value, form.silent_hours) })}
          />
        </div>
        <TextInput
          label={t('offices.phone')}
          type="tel"
          maxLength={40}
          value={form.phone}
          onChange={(event) => set({ phone: event.currentTarget.value })}
        />
        <TextInput
          label={t('offices.note')}
          placeholder={t('offices.noteHint')}
          maxLength={200}
          value={form.note}
          onChange={(event) => set({ note: event.currentTarget.value })}
        />
      </Form>
    </Card>
  )
}
