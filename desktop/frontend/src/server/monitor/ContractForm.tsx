// What a province enters about an office: whom to call, when it is expected, and where its power and link come from.
import { Autocomplete, Button, Checkbox, NativeSelect, NumberInput, TextInput } from '@mantine/core'
import { useApi } from '../../base/api/queries'
import type { Office } from '../../base/api/types'
import { useKeptDraft } from '../../base/drafts/useKeptDraft'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { FormDialog } from '../../base/ui/Form'
import { useAtCentre } from '../../feature/network/level'
import css from './offices.module.css'
import { useChange, useOffices } from './useOffices'
import { expectedText, regionText, supplies, weekdays } from './words'
import { type Expected, type Site, watchCalls } from './calls'
import { watchTexts } from './texts'

type Props = { office: Office; proposed: Expected | null; close: () => void }

export function ContractForm({ office, proposed, close }: Props) {
  const { t } = useWords(watchTexts)
  const api = useApi(watchCalls)
  const atCentre = useAtCentre()
  const title = dotted(t('offices.file.about'), office.name)
  const [{ site, ...edits }, setEdits, draft] = useKeptDraft<Partial<Expected> & { site?: Site }>(
    {},
    { name: `contract.${office.code}`, title },
  )
  const form = { ...office.expected, ...edits }
  const save = useChange(async (body: Expected) => {
    await api.expectOffice(office.code, body)
    if (site !== undefined) await api.setSite(office.code, site)
  })
  const send = (body: Expected) =>
    save.mutate(body, {
      onSuccess: () => {
        draft.saved()
        close()
      },
    })
  const set = (part: Partial<Expected> & { site?: Site }) => setEdits((before) => ({ ...before, ...part }))
  const number = (value: string | number, otherwise: number) => (typeof value === 'number' ? value : otherwise)
  const submit = () => {
    // Entering only a telephone number or a site must not stop the learning of habits.
    const same = (['days', 'from', 'to', 'silent_hours'] as const).every((key) => form[key] === office.expected[key])
    send(same && !office.set ? { ...form, usual: true } : form)
  }
  const followHabit = office.set && (
    <Button
      variant="default"
      title={proposed === null ? undefined : expectedText(proposed, t)}
      onClick={() => send({ ...form, ...proposed, phone: form.phone, note: form.note, usual: true })}
    >
      {t('offices.habit')}
    </Button>
  )
  return (
    <FormDialog
      size="lg"
      title={title}
      onClose={close}
      mutation={save}
      draft={draft}
      actions={followHabit}
      onSubmit={submit}
    >
      <TextInput
        label={t('offices.phone')}
        description={!atCentre && t('offices.file.phoneHint')}
        placeholder={office.expected.phone === '' ? office.phone : undefined}
        type="tel"
        maxLength={40}
        value={form.phone}
        onChange={(event) => set({ phone: event.currentTarget.value })}
        data-autofocus
      />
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
      <p className={css.soft}>
        {t(`offices.contractHow.${office.set ? 'set' : proposed === null ? 'usual' : 'habit'}`)}
      </p>
      <TextInput
        label={t('offices.note')}
        placeholder={t('offices.noteHint')}
        maxLength={200}
        value={form.note}
        onChange={(event) => set({ note: event.currentTarget.value })}
      />
      {!atCentre && <SiteFields site={site ?? office.site} change={(next) => set({ site: next })} />}
    </FormDialog>
  )
}

function SiteFields({ site, change }: { site: Site; change: (site: Site) => void }) {
  const { t } = useWords(watchTexts)
  const offices = useOffices().data?.offices ?? []
  return (
    <div className={css.fields}>
      <NativeSelect
        label={t('offices.column.region')}
        data={[0, 1, 2, 3].map((n) => ({ value: String(n), label: regionText(n) || '–' }))}
        value={String(site.region)}
        onChange={(e) => change({ ...site, region: Number(e.currentTarget.value) })}
      />
      {(['feeder', 'line'] as const).map((by) => (
        <Autocomplete
          key={by}
          label={t(`watch.${by}`)}
          maxLength={60}
          data={supplies(offices, by)}
          value={site[by]}
          onChange={(name) => change({ ...site, [by]: name })}
        />
      ))}
    </div>
  )
}
