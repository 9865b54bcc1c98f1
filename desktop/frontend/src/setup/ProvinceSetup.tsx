// The first start of a province's server.
import { PasswordInput, Select, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import type { Api } from '../api/client'
import type { RecoverySheet } from '../api/protection'
import type { SignedIn } from '../api/types'
import { byFolded } from '../format/fold'
import { useWords } from '../i18n'
import { SheetForm, useSheet } from '../protection/Sheet'
import { countCharacters } from '../schema/fields'
import { wideButton } from '../signin/Entrance'
import { shortestPassword } from '../signin/PasswordDialog'
import { Form } from '../ui/Form'
import { ProblemNote } from '../ui/ProblemNote'
import { usePasswordCheck } from './usePasswordCheck'

type Props = { api: Api; secret: string; opened: (api: Api) => Promise<void>; onFounded: (signedIn: SignedIn) => void }

export function ProvinceSetup({ api, secret, opened, onFounded }: Props) {
  const { t } = useWords()
  const provinces = useQuery({ queryKey: ['provinces'], queryFn: () => api.provinces(secret) })
  const [province, setProvince] = useState<string | null>(null)
  const [name, setName] = useState('')
  const [password, setPassword] = useState('')
  const [passphrase, setPassphrase] = useState('')
  const [tried, setTried] = useState(false)
  const [filledIn, setFilledIn] = useState(false)
  const sheet = useSheet(api)
  const short = (secretText: string) => countCharacters(secretText) < shortestPassword
  const found = useMutation({
    mutationFn: async (typedBack: RecoverySheet) => {
      const { officer } = await api.foundProvince(secret, {
        province: province ?? '',
        officer: { name: name.trim(), password },
        passphrase,
        sheet: typedBack,
      })
      await opened(api)
      return api.signIn({ officer, password })
    },
    onSuccess: (signedIn) => onFounded(signedIn),
  })
  const check = usePasswordCheck(api, secret, { name: name.trim(), password }, () => {
    found.reset()
    setFilledIn(true)
  })
  const submit = () => {
    setTried(true)
    if (province !== null && name.trim() !== '' && !short(password) && !short(passphrase)) check.run()
  }
  if (filledIn)
    return (
      <SheetForm
        sheet={sheet}
        machine={provinces.data?.find(({ code }) => code === province)?.name ?? ''}
        onSubmit={found.mutate}
        mutation={found}
        submitLabel={t('foundProvince.submit')}
        busyLabel={t('setup.working')}
        submitProps={{ size: 'sm' }}
        onCancel={() => setFilledIn(false)}
        cancelLabel={t('protect.sheet.back')}
      />
    )
  const say = (wrong: boolean, words: string) => (tried && wrong ? words : undefined)
  const tooShort = t('password.short', { min: shortestPassword })
  return (
    <Form onSubmit={submit} mutation={check.mutation} submitLabel={t('protect.sheet.next')} submitProps={wideButton}>
      <p>{t('foundProvince.about')}</p>
      {provinces.isError && <ProblemNote error={provinces.error} />}
      <Select
        label={t('foundProvince.province')}
        name="province"
        searchable
        filter={byFolded}
        data={(provinces.data ?? []).map(({ code, name: label }) => ({ value: code, label }))}
        value={province}
        onChange={setProvince}
        error={say(province === null, t('foundProvince.needed'))}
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
        error={say(short(password), tooShort) ?? check.refusal}
      />
      <PasswordInput
        label={t('foundProvince.passphrase')}
        description={t('foundProvince.passphraseHint')}
        name="passphrase"
        autoComplete="off"
        value={passphrase}
        onChange={(e) => setPassphrase(e.currentTarget.value)}
        error={say(short(passphrase), tooShort)}
      />
    </Form>
  )
}
