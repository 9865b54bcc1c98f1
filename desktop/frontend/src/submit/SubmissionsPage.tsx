// Where a province sends dossiers, what is under way, and what each adapter assumes.
import { Button, NativeSelect, TextInput } from '@mantine/core'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState, type ChangeEvent } from 'react'
import { useApi } from '../api/queries'
import type { Submissions, SubmitOverview } from '../api/submissions'
import { showMoment } from '../format/time'
import { useWords } from '../i18n'
import offices from '../offices/offices.module.css'
import { Part } from '../settings/Part'
import { Note } from '../ui/Note'
import { ProblemNote } from '../ui/ProblemNote'
import { Reading } from '../ui/Reading'
import { SourceMark } from '../ui/SourceMark'
import { StateChip, states } from './state'
import css from './submit.module.css'

type Adapters = Submissions['adapters']

const queryKey = ['office', 'submissions']

/** Offered in the form; the node has no default. */
const usualWaitS = 1800

export function SubmissionsPage() {
  const { t } = useWords()
  const api = useApi()
  const { data, error, isPending } = useQuery({ queryKey, queryFn: api.submissions, refetchInterval: 10_000 })
  return (
    <Part title={t('settings.submissions')} hint={t('settings.submissionsHint')}>
      {error !== null && <ProblemNote error={error} />}
      {isPending && <Reading />}
      {data !== undefined && data.province === undefined && <Note tone="plain">{t('submit.atProvince')}</Note>}
      {data?.province !== undefined && <Settings adapters={data.adapters} overview={data.province} />}
      {data?.province !== undefined && <UnderWay overview={data.province} />}
      {data?.adapters.map((adapter) => (
        <Assumptions key={adapter.id} adapter={adapter} />
      ))}
    </Part>
  )
}

function Settings({ adapters, overview }: { adapters: Adapters; overview: SubmitOverview }) {
  const { t, label } = useWords()
  const api = useApi()
  const cache = useQueryClient()
  const { settings, contact_ms: contact } = overview
  const trouble = label(overview.trouble)
  const [form, setForm] = useState({
    password: '',
    ...settings,
    wait_s: String(settings.wait_s === 0 ? usualWaitS : settings.wait_s),
  })
  const save = useMutation({
    mutationFn: () => api.setSubmissions({ ...form, wait_s: Number(form.wait_s) }),
    onSuccess: () => cache.invalidateQueries({ queryKey }),
  })
  const field = (name: keyof typeof form) => ({
    label: t(`submit.form.${name}`),
    value: form[name],
    onChange: (e: ChangeEvent<HTMLInputElement | HTMLSelectElement>) =>
      setForm({ ...form, [name]: e.currentTarget.value }),
  })
  return (
    <section className={offices.card}>
      <h2>{t(settings.adapter === '' ? 'submit.isOff' : 'submit.isOn')}</h2>
      <form
        className={offices.form}
        onSubmit={(event) => {
          event.preventDefault()
          save.mutate()
        }}
      >
        <NativeSelect
          {...field('adapter')}
          data={[
            { value: '', label: t('submit.none') },
            ...adapters.map(({ id, title }) => ({ value: id, label: `${label(title)} (${id})` })),
          ]}
        />
        {form.adapter !== '' && (
          <div className={css.fields}>
            <TextInput {...field('sign_in')} className={css.wide} placeholder="https://" />
            <TextInput {...field('address')} className={css.wide} placeholder="https://" />
            <TextInput {...field('user')} autoComplete="off" />
            <TextInput
              {...field('password')}
              type="password"
              autoComplete="new-password"
              placeholder={settings.user === '' ? '' : t('alarms.kept')}
            />
            <TextInput {...field('unit')} />
            <TextInput {...field('wait_s')} type="number" min={2} max={604_800} />
          </div>
        )}
        {form.adapter !== '' && <p className={css.soft}>{t('submit.waitHint')}</p>}
        {save.isError && <ProblemNote error={save.error} />}
        <div className={offices.row}>
          <Button type="submit" loading={save.isPending}>
            {t('offices.save')}
          </Button>
          <span role="status">
            {contact !== 0 && trouble === ''
              ? t('submit.answered', { at: showMoment(contact) })
              : save.isSuccess && t('offices.saved')}
          </span>
        </div>
        {trouble !== '' && (
          <Note tone="wait" title={t('submit.trouble', { at: showMoment(contact) })}>
            {trouble}
          </Note>
        )}
      </form>
    </section>
  )
}

function UnderWay({ overview: { counts, open, waiting } }: { overview: SubmitOverview }) {
  const { t } = useWords()
  const counted = states.filter((state) => (counts[state] ?? 0) > 0)
  if (counted.length === 0 && waiting === 0) return null
  return (
    <section className={offices.card}>
      <h2>
        {t('submit.dossiers')} <span>{t('submit.waiting', { n: waiting })}</span>
      </h2>
      <ul className={css.counts}>
        {counted.map((state) => (
          <li key={state} data-state={state}>
            <b>{counts[state]}</b> <StateChip state={state} />
          </li>
        ))}
      </ul>
      {open.length > 0 && (
        <table className={css.table}>
          <Head columns={['office', 'code', 'state', 'at']} />
          <tbody>
            {open.map(({ office, code, state, at_ms: at }) => (
              <tr key={code}>
                <td>{office}</td>
                <td>{code}</td>
                <td>
                  <StateChip state={state} />
                </td>
                <td>{at !== 0 && showMoment(at)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </section>
  )
}

function Assumptions({ adapter }: { adapter: Adapters[number] }) {
  const { t, label } = useWords()
  return (
    <section className={offices.card} data-adapter={adapter.id}>
      <h2>
        {label(adapter.title)} <span>{adapter.id}</span>
      </h2>
      <table className={css.table}>
        <Head columns={['assumes', 'source', 'dated']} />
        <tbody>
          {adapter.assumes.map(({ says, source, dated, confidence }) => (
            <tr key={says.vi}>
              <td>{label(says)}</td>
              <td>
                <SourceMark source={null} confidence={confidence} />
                <small>{source}</small>
              </td>
              <td>{source === '' ? t('submit.looked', { dated }) : dated}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}

function Head({ columns }: { columns: ('office' | 'code' | 'state' | 'at' | 'assumes' | 'source' | 'dated')[] }) {
  const { t } = useWords()
  return (
    <thead>
      <tr>
        {columns.map((column) => (
          <th key={column} scope="col">
            {t(`submit.column.${column}`)}
          </th>
        ))}
      </tr>
    </thead>
  )
}
