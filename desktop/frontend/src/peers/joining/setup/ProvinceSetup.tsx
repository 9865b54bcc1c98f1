// The first start of a province's server.
import { Select, TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { PasswordInput } from '../../../base/ui/literal'
import { byFolded } from '../../../base/format/fold'
import { useWords } from '../../../base/i18n'
import { countCharacters } from '../../../base/schema/fields'
import { wideButton } from '../../../machine/accounts/signin/Entrance'
import { shortestPassword } from '../../../machine/accounts/signin/PasswordDialog'
import { Form } from '../../../base/ui/Form'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { BackupField, useBackupPlace } from './BackupField'
import { BodyField, useCodeIn } from './BodyField'
import { useDraft } from './draft'
import { SafeDocument } from './SafeDocument'
import { useFoundingSteps, type FoundingProps } from './useFounding'
import { setupCalls } from './calls'
import { refoundTexts } from '../refound/texts'
import { signInTexts } from '../../../machine/accounts/signin/texts'
import { setupTexts } from './texts'

export function ProvinceSetup({ api, secret, onFounded }: FoundingProps) {
  const { t } = useWords(refoundTexts, setupTexts, signInTexts)
  const provinces = useQuery({ queryKey: ['provinces'], queryFn: () => api.with(setupCalls).provinces(secret) })
  const [place, setPlace] = useDraft('province')
  const province = useCodeIn(place)
  const [name, setName] = useDraft('name')
  const [password, setPassword] = useDraft('password')
  const backups = useBackupPlace(api, secret, true)
  const [tried, setTried] = useState(false)
  const short = (secretText: string) => countCharacters(secretText) < shortestPassword
  const officer = { name: name.trim(), password }
  const { check, refusal, found, atSheet, back } = useFoundingSteps({
    api,
    secret,
    onFounded,
    officer,
    place: province,
    backups: backups.path,
    send: (sheet) => api.with(setupCalls).foundProvince(secret, { province, officer, sheet, backups: backups.path }),
  })
  const submit = () => {
    setTried(true)
    if (province === '' || name.trim() === '' || short(password) || backups.missing) return
    backups.keep()
    check.mutate(officer)
  }
  if (atSheet && province !== '')
    return <SafeDocument api={api} secret={secret} province={province} found={found} onBack={back} />
  const say = (wrong: boolean, words: string) => (tried && wrong ? words : undefined)
  const tooShort = t('password.short', { min: shortestPassword })
  return (
    <Form onSubmit={submit} mutation={check} submitLabel={t('protect.sheet.next')} submitProps={wideButton}>
      <p>{t('foundProvince.about')}</p>
      {provinces.isError && <ProblemNote error={provinces.error} />}
      <BodyField tried={tried} />
      <Select
        label={t('foundProvince.province')}
        name="province"
        searchable
        filter={byFolded}
        data={(provinces.data ?? []).map(({ code, name: label }) => ({ value: code, label }))}
        value={place === '' ? null : place}
        onChange={(code) => setPlace(code ?? '')}
        error={say(place === '', t('foundProvince.needed'))}
      />
      <TextInput
        label={t('setup.name')}
        name="officer"
        autoComplete="name"
        value={name}
        onChange={(e) => setName(e.currentTarget.value)}
        error={say(name.trim() === '', t('form.required'))}
      />
      <PasswordInput
        label={t('signIn.password')}
        description={t('password.rule', { min: shortestPassword })}
        name="password"
        autoComplete="new-password"
        value={password}
        onChange={(e) => setPassword(e.currentTarget.value)}
        error={say(short(password), tooShort) ?? refusal}
      />
      <BackupField place={backups} tried={tried} />
    </Form>
  )
}
