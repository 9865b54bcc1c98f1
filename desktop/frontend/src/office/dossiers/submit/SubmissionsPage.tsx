// Where a province sends dossiers, what is under way, and what each adapter assumes.
import { Button, NativeSelect, TextInput } from '@mantine/core'
import { useState } from 'react'
import { LiteralInput, PasswordInput } from '../../../base/ui/literal'
import { useApi, useWrite } from '../../../base/api/queries'
import { showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Part } from '../../../base/ui/Part'
import { useSetting } from '../../../base/api/settings'
import { Dialog } from '../../../base/ui/Dialog'
import { FieldGrid, FormDialog } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { Card, Loaded } from '../../../base/ui/Page'
import { SourceMark } from '../../../base/ui/SourceMark'
import { Table, type Column } from '../../../base/ui/Table'
import { SettingRows, type ChangeProps } from '../../rules/SettingRows'
import { StateChip, states } from './state'
import css from './submit.module.css'
import { type Submissions, type SubmitOverview, submitCalls } from './calls'
import { alarmsTexts } from '../../../server/alarms/texts'
import { submitTexts } from './texts'

type Adapters = Submissions['adapters']

/** Offered in the form; the node has no default. */
const usualWaitS = 1800

export function SubmissionsPage() {
  const { t } = useWords(submitTexts)
  return (
    <Part title={t('settings.submissions')} hint={t('settings.submissionsHint')}>
      <Loaded query={useSetting(submitCalls, 'submissions', 10_000)}>
        {({ adapters, province }) => (
          <>
            {province === undefined && <Note tone="plain">{t('submit.atProvince')}</Note>}
            {province !== undefined && <Settings adapters={adapters} overview={province} />}
            {province !== undefined && <UnderWay overview={province} />}
            {adapters.map((adapter) => (
              <Assumptions key={adapter.id} adapter={adapter} />
            ))}
          </>
        )}
      </Loaded>
    </Part>
  )
}

type Props = { adapters: Adapters; overview: SubmitOverview }

function Settings({ adapters, overview }: Props) {
  const { t, label } = useWords(submitTexts)
  const { settings, contact_ms: contact } = overview
  const trouble = label(overview.trouble)
  const adapter = adapters.find(({ id }) => id === settings.adapter)
  const isOn = settings.adapter !== ''
  const answered = contact !== 0 && trouble === '' && t('submit.answered', { at: showMoment(contact) })
  const row = {
    name: t('submit.form.adapter'),
    value: isOn
      ? `${adapter === undefined ? settings.adapter : label(adapter.title)}\n${settings.address}`
      : t('submit.none'),
    remark: isOn && answered,
    dialog: (props: ChangeProps) => <SettingsDialog {...props} adapters={adapters} overview={overview} />,
  }
  return (
    <>
      {trouble !== '' && (
        <Note tone="wait" title={t('submit.trouble', { at: showMoment(contact) })}>
          {trouble}
        </Note>
      )}
      <SettingRows rows={[row]} />
    </>
  )
}

function SettingsDialog({ adapters, overview: { settings }, ...dialog }: Props & ChangeProps) {
  const { t, label } = useWords(submitTexts, alarmsTexts)
  const api = useApi(submitCalls)
  const [form, setForm] = useState({
    password: '',
    ...settings,
    wait_s: String(settings.wait_s === 0 ? usualWaitS : settings.wait_s),
  })
  const save = useWrite(['office'], () => api.setSubmissions({ ...form, wait_s: Number(form.wait_s) }), {
    onSuccess: dialog.onClose,
  })
  const field = (name: keyof typeof form) => ({
    label: t(`submit.form.${name}`),
    value: form[name],
    onChange: (e: { currentTarget: { value: string } }) => setForm({ ...form, [name]: e.currentTarget.value }),
  })
  return (
    <FormDialog {...dialog} size="lg" onSubmit={() => save.mutate()} mutation={save}>
      <NativeSelect
        {...field('adapter')}
        data={[
          { value: '', label: t('submit.none') },
          ...adapters.map(({ id, title }) => ({ value: id, label: label(title) })),
        ]}
      />
      {form.adapter !== '' && (
        <FieldGrid>
          <LiteralInput {...field('sign_in')} placeholder="https://" />
          <LiteralInput {...field('address')} placeholder="https://" />
          <TextInput {...field('user')} autoComplete="off" />
          <PasswordInput
            {...field('password')}
            autoComplete="new-password"
            placeholder={settings.user === '' ? '' : t('alarms.kept')}
          />
          <TextInput {...field('unit')} />
          <TextInput {...field('wait_s')} type="number" min={2} max={604_800} />
        </FieldGrid>
      )}
      {form.adapter !== '' && <p className={css.soft}>{t('submit.waitHint')}</p>}
    </FormDialog>
  )
}

function UnderWay({ overview: { counts, open, waiting } }: { overview: SubmitOverview }) {
  const { t } = useWords(submitTexts)
  const counted = states.filter((state) => (counts[state] ?? 0) > 0)
  if (counted.length === 0 && waiting === 0) return null
  const columns: Column<SubmitOverview['open'][number]>[] = [
    { id: 'office', header: t('submit.column.office'), value: ({ office }) => office, sortable: 'asc' },
    { id: 'code', header: t('submit.column.code'), value: ({ code }) => code },
    { id: 'state', header: t('submit.column.state'), kind: 'badge', cell: ({ state }) => <StateChip state={state} /> },
    { id: 'at', header: t('submit.column.at'), kind: 'moment', value: ({ at_ms }) => at_ms || null },
  ]
  return (
    <Card title={t('submit.dossiers')} aside={t('submit.waiting', { n: waiting })} flush>
      <ul className={css.counts}>
        {counted.map((state) => (
          <li key={state} data-state={state}>
            <b>{counts[state]}</b> <StateChip state={state} />
          </li>
        ))}
      </ul>
      {open.length > 0 && (
        <Table label={t('submit.dossiers')} columns={columns} rows={open} rowKey={({ code }) => code} />
      )}
    </Card>
  )
}

/** The first assumption says how far the adapter has been tried. The others are for whoever connects it. */
function Assumptions({ adapter }: { adapter: Adapters[number] }) {
  const { t, label } = useWords(submitTexts)
  const columns: Column<Adapters[number]['assumes'][number]>[] = [
    { id: 'assumes', header: t('submit.column.assumes'), cell: ({ says }) => <Assumption text={label(says)} /> },
    {
      id: 'source',
      width: '25%',
      header: t('submit.column.source'),
      cell: ({ confidence }) => <SourceMark source={null} confidence={confidence} />,
      detail: ({ source }) => source,
    },
    {
      id: 'dated',
      header: t('submit.column.dated'),
      width: 'fit',
      value: ({ source, dated }) => (source === '' ? t('submit.looked', { dated }) : dated),
    },
  ]
  const [opened, setOpened] = useState(false)
  const [first] = adapter.assumes
  const open = (
    <Button variant="subtle" onClick={() => setOpened(true)}>
      {t('submit.assumptions', { n: adapter.assumes.length })}
    </Button>
  )
  return (
    <Card title={label(adapter.title)} aside={open} data-adapter={adapter.id}>
      {first !== undefined && <p>{`${t('submit.column.assumes')}: ${label(first.says)}`}</p>}
      <Dialog size="xl" opened={opened} onClose={() => setOpened(false)} title={label(adapter.title)}>
        <Table label={label(adapter.title)} columns={columns} rows={adapter.assumes} rowKey={({ says }) => says.vi} />
      </Dialog>
    </Card>
  )
}

/** The other system's names, such as MaHoSo and error_code. */
const identifier = /\b([A-Za-z]*[a-z][A-Z_]\w+)\b/

function Assumption({ text }: { text: string }) {
  return (
    <span className={css.assumption}>
      {text.split(identifier).map((part, index) => (index % 2 === 0 ? part : <code key={index}>{part}</code>))}
    </span>
  )
}
