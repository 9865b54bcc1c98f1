// Founds an office: the province's letter or the commune, who works here first, and where the backups go.
// Nothing is written before the last button, and after it she is signed in.
import { TextInput } from '@mantine/core'
import { useState } from 'react'
import { PasswordInput } from '../../../base/ui/literal'
import type { Api } from '../../../base/api/client'
import { accentsFirst } from '../../../base/format/fold'
import { useWords } from '../../../base/i18n'
import { countCharacters } from '../../../base/schema/fields'
import { Finder } from '../../../base/ui/Finder'
import { Form } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { navigate, paths } from '../../../base/ui/router'
import { wideButton } from '../../../machine/accounts/signin/Entrance'
import { shortestPassword } from '../../../machine/accounts/signin/PasswordDialog'
import css from '../../../machine/accounts/signin/signin.module.css'
import { BackupField, useBackupPlace } from './BackupField'
import { BodyField, bodyOf, useCodeIn } from './BodyField'
import { useDraft } from './draft'
import { LetterField, useLetter } from './LetterField'
import { useFounding, type FoundingProps } from './useFounding'
import { setupCalls } from './calls'
import { refoundTexts } from '../refound/texts'
import { signInTexts } from '../../../machine/accounts/signin/texts'
import { setupTexts } from './texts'

export function OfficeSetup({ api, secret, onFounded }: FoundingProps) {
  const { t } = useWords(refoundTexts, setupTexts, signInTexts)
  const letter = useLetter(api, secret)
  const [chosen, setChosen] = useDraft('commune')
  const [chosenName, setChosenName] = useDraft('communeName')
  const addressee = letter.asked.data?.code === '' ? undefined : letter.asked.data
  const [, setBody] = useDraft('body')
  const chosenOffice = useCodeIn(chosen)
  const commune = addressee?.code ?? chosenOffice
  const communeName = addressee === undefined ? chosenName : `${addressee.name}, ${addressee.province}`
  const [name, setName] = useDraft('name')
  const [post, setPost] = useDraft('post')
  const [password, setPassword] = useDraft('password')
  const [again, setAgain] = useDraft('again')
  // Until a commune is chosen, the machine may join another office instead.
  const backups = useBackupPlace(api, secret, commune !== '' || chosen !== '')
  const [tried, setTried] = useState(false)
  const faults = {
    letter: letter.unusable,
    commune: commune === '',
    name: name.trim() === '',
    short: countCharacters(password) < shortestPassword,
    different: password !== again,
    backups: backups.missing,
  }
  const officer = { name: name.trim(), password }
  const { check, refusal, sheetForm } = useFounding({
    api,
    secret,
    onFounded: (signedIn) => {
      onFounded(signedIn)
      // Without a connection, the request has to travel on a USB drive.
      if (letter.letter !== '' && letter.asked.data?.reached !== true) navigate(paths.setting('province'))
    },
    officer,
    place: commune,
    backups: backups.path,
    machine: communeName,
    submitLabel: t('setup.submit'),
    send: (sheet) =>
      api.with(setupCalls).found(secret, {
        commune,
        officer,
        post: post.trim(),
        sheet,
        shared: true,
        letter: letter.letter,
        backups: backups.path,
      }),
  })
  const submit = () => {
    setTried(true)
    if (Object.values(faults).some(Boolean)) return
    // What she has seen counts, even if the line fails after a reload or another drive is plugged in.
    setChosen(commune.split('/')[0] ?? '')
    setBody(bodyOf(commune))
    setChosenName(communeName)
    backups.keep()
    check.mutate(officer)
  }
  if (sheetForm !== null) return sheetForm
  const say = (wrong: boolean, words: string) => (tried && wrong ? words : undefined)
  return (
    <Form onSubmit={submit} mutation={check} submitLabel={t('protect.sheet.next')} submitProps={wideButton}>
      <LetterField state={letter} tried={tried} />
      <BodyField addressee={addressee?.code} tried={tried} />
      {addressee === undefined ? (
        <CommuneField api={api} secret={secret} error={say(chosen === '', t('setup.communeNeeded'))} />
      ) : (
        <TextInput label={t('setup.commune')} name="commune" value={communeName} readOnly tabIndex={-1} />
      )}
      {letter.letter !== '' && commune.includes('/') && <Note tone="wait">{t('setup.readAbove')}</Note>}
      <TextInput
        label={t('setup.name')}
        value={name}
        onChange={(e) => setName(e.currentTarget.value)}
        name="officer"
        autoComplete="name"
        error={say(faults.name, t('form.required'))}
      />
      <TextInput
        label={t('setup.post')}
        description={t('setup.postHint')}
        value={post}
        onChange={(e) => setPost(e.currentTarget.value)}
        name="post"
        autoComplete="organization-title"
        maxLength={200}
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
      <p className={css.hint}>{t('setup.secondPassword')}</p>
      <BackupField place={backups} tried={tried} />
    </Form>
  )
}

function CommuneField({ api, secret, error }: { api: Api; secret: string; error: string | undefined }) {
  const { t } = useWords(setupTexts)
  const [, setCode] = useDraft('commune')
  const [text, setText] = useDraft('communeName')
  return (
    <Finder
      label={t('setup.commune')}
      name="commune"
      placeholder={t('setup.communeHint')}
      text={text}
      onText={(typed) => {
        setText(typed)
        setCode('')
      }}
      find={async (typed, signal) => {
        const found = await api.with(setupCalls).communes(secret, typed, signal)
        return accentsFirst(found, typed, ({ name, province }) => `${name} ${province}`)
      }}
      scope="communes"
      keyOf={({ code }) => code}
      show={({ name, province }) => (
        <>
          {name} <small>{province}</small>
        </>
      )}
      onPick={({ code, name, province }) => {
        setCode(code)
        setText(`${name}, ${province}`)
      }}
      nothing={t('setup.noCommune')}
      error={error}
    />
  )
}
