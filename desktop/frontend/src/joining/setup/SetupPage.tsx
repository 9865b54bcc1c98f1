// The first start: which commune this is, what the machine is called, and who works here.
// Nothing is written before the last button; after it she is signed in.
import { PasswordInput, TextInput } from '@mantine/core'
import { useState } from 'react'
import type { Api } from '../../base/api/client'
import type { Place, SignedIn } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { countCharacters } from '../../base/schema/fields'
import { Entrance, wideButton } from '../../machine/signin/Entrance'
import css from '../../machine/signin/signin.module.css'
import { shortestPassword } from '../../machine/signin/PasswordDialog'
import { Finder } from '../../base/ui/Finder'
import { Form } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { JoinForm } from './JoinForm'
import { ProvinceSetup } from './ProvinceSetup'
import { useFounding, type FoundingProps } from './useFounding'

type Props = { api: Api; secret: string | null; onFounded: (signedIn: SignedIn) => void; onJoined: () => void }

/** What else can be begun here. */
const others = {
  setup: [
    { to: 'enter', words: 'enter.choose' },
    { to: 'foundProvince', words: 'foundProvince.choose' },
  ],
  enter: [{ to: 'setup', words: 'enter.found' }],
  foundProvince: [{ to: 'setup', words: 'foundProvince.back' }],
} as const

export function SetupPage({ api, secret, onFounded, onJoined }: Props) {
  const { t } = useWords()
  const [what, setWhat] = useState<'setup' | 'enter' | 'foundProvince'>('setup')
  const title = t(`${what}.title`)
  return (
    <Entrance title={title} wide>
      {secret === null && <Note tone="wait">{t('setup.byLink')}</Note>}
      {secret !== null && what === 'enter' && <JoinForm api={api} secret={secret} onJoined={onJoined} />}
      {secret !== null && what === 'foundProvince' && <ProvinceSetup api={api} secret={secret} onFounded={onFounded} />}
      {secret !== null && what === 'setup' && <SetupForm api={api} secret={secret} onFounded={onFounded} />}
      {secret !== null &&
        others[what].map((other) => (
          <button key={other.to} type="button" className={css.other} onClick={() => setWhat(other.to)}>
            {t(other.words)}
          </button>
        ))}
    </Entrance>
  )
}

function SetupForm({ api, secret, onFounded }: FoundingProps) {
  const { t } = useWords()
  const [typed, setTyped] = useState('')
  const [place, setPlace] = useState<Place | null>(null)
  const [machine, setMachine] = useState(t('setup.machineFirst'))
  const [name, setName] = useState('')
  const [password, setPassword] = useState('')
  const [again, setAgain] = useState('')
  const [tried, setTried] = useState(false)
  const faults = {
    place: place === null,
    machine: machine.trim() === '',
    name: name.trim() === '',
    short: countCharacters(password) < shortestPassword,
    different: password !== again,
  }
  const officer = { name: name.trim(), password }
  const { check, refusal, sheetForm } = useFounding({
    api,
    secret,
    onFounded,
    officer,
    machine: `${place?.name ?? ''} · ${machine}`,
    submitLabel: t('setup.submit'),
    send: (sheet) => api.found(secret, { commune: place?.code ?? '', machine: machine.trim(), officer, sheet }),
  })
  const submit = () => {
    setTried(true)
    if (!Object.values(faults).some(Boolean)) check.mutate(officer)
  }
  if (sheetForm !== null) return sheetForm
  const say = (wrong: boolean, words: string) => (tried && wrong ? words : undefined)
  return (
    <Form
      onSubmit={submit}
      mutation={check}
      submitLabel={t('protect.sheet.next')}
      submitProps={wideButton}
      actions={<p className={css.hint}>{t('setup.later')}</p>}
    >
      <p>{t('setup.about')}</p>
      <Finder
        label={t('setup.commune')}
        name="commune"
        placeholder={t('setup.communeHint')}
        text={typed}
        onText={(text) => {
          setTyped(text)
          setPlace(null)
        }}
        find={(text, signal) => api.communes(secret, text, signal)}
        scope="communes"
        keyOf={({ code }) => code}
        show={({ name: commune, province }) => (
          <>
            {commune} <small>{province}</small>
          </>
        )}
        onPick={(picked) => {
          setPlace(picked)
          setTyped(`${picked.name}, ${picked.province}`)
        }}
        nothing={t('setup.noCommune')}
        error={say(faults.place, t('setup.communeNeeded'))}
        autoFocus
      />
      <TextInput
        label={t('setup.machine')}
        description={t('setup.machineHint')}
        value={machine}
        onChange={(e) => setMachine(e.currentTarget.value)}
        name="machine"
        maxLength={64}
        error={say(faults.machine, t('form.required'))}
      />
      <TextInput
        label={t('setup.name')}
        value={name}
        onChange={(e) => setName(e.currentTarget.value)}
        name="officer"
        autoComplete="name"
        error={say(faults.name, t('form.required'))}
      />
      <div className={css.pair}>
        <PasswordInput
          label={t('signIn.password')}
          description={t('password.rule', { min: shortestPassword })}
          value={password}
          onChange={(e) => setPassword(e.currentTarget.value)}
          name="password"
          autoComplete="new-password"
          error={say(faults.short, t('password.short', { min: shortestPassword })) ?? refusal}
        />
        <PasswordInput
          label={t('setup.again')}
          description={' '}
          value={again}
          onChange={(e) => setAgain(e.currentTarget.value)}
          name="again"
          autoComplete="new-password"
          error={say(!faults.short && faults.different, t('password.different'))}
        />
      </div>
    </Form>
  )
}
