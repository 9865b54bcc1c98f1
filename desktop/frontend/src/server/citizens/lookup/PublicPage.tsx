// Whether a province's public side is on, the address that slips name, and which communes know it.
import { useState } from 'react'
import { LiteralInput } from '../../../base/ui/literal'
import { useApi, useWrite } from '../../../base/api/queries'
import type { components } from '../../../base/api/schema'
import { useWords } from '../../../base/i18n'
import { Part } from '../../../base/ui/Part'
import { useSetting } from '../../../base/api/settings'
import { FormDialog } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { Loaded } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { SettingRows, type ChangeProps, type SettingRow } from '../../../office/rules/SettingRows'
import { LearnersTable } from '../../../peers/addresses/LearnersTable'
import { useWebSetting } from '../websettings/useWebSetting'
import { lookupCalls } from './calls'
import { addressesTexts } from '../../../peers/addresses/texts'
import { lookupTexts } from './texts'

type Side = components['schemas']['PublicSide']

const lookMs = 5_000
const states = ['queued', 'arrived', 'answered'] as const

export function PublicPage() {
  const { t } = useWords(lookupTexts)
  const query = useSetting(lookupCalls, 'publicSide', lookMs)
  const port = useWebSetting('public', 'public_proxies')
  const row = ({ address, phones = false }: Side): SettingRow => ({
    name: t('publicSide.field'),
    value: address,
    remark: address !== '' && (
      <a href={address} target="_blank" rel="noreferrer">
        {t('publicSide.open')}
      </a>
    ),
    dialog: (props) => <AddressDialog {...props} address={address} phones={phones} />,
  })
  const phonesRow = ({ address, phones = false }: Side): SettingRow => ({
    name: t('publicSide.phones.name'),
    value: t(phones ? 'publicSide.phones.on' : 'publicSide.phones.off'),
    remark: phones && address === '' && t('publicSide.phones.noAddress'),
    dialog: (props) => <PhonesDialog {...props} turn={phones ? 'turnOff' : 'turnOn'} />,
  })
  return (
    <Part title={t('settings.public')} hint={t('settings.publicHint')}>
      {port.error !== null && <ProblemNote error={port.error} />}
      <Loaded query={query}>
        {(side) => (
          <>
            {!side.port.serving && <NotServing side={side} />}
            <SettingRows rows={[...port.rows, row(side), phonesRow(side)]} />
            {side.communes.length > 0 && <Learners side={side} />}
          </>
        )}
      </Loaded>
    </Part>
  )
}

function NotServing({ side: { port, address } }: { side: Side }) {
  const { t } = useWords(lookupTexts)
  return (
    <Note tone="wait" title={t(port.listen === '' ? 'publicSide.off' : 'publicSide.failed')}>
      {port.error} {address !== '' && t('publicSide.promised')}
    </Note>
  )
}

function AddressDialog({ address, phones, ...dialog }: ChangeProps & { address: string; phones: boolean }) {
  const { t } = useWords(lookupTexts, addressesTexts)
  const api = useApi(lookupCalls)
  const [typed, setTyped] = useState(address)
  const send = useWrite([], api.setPublicAddress, { onSuccess: dialog.onClose })
  return (
    <FormDialog {...dialog} mutation={send} submitLabel={t('addresses.announce')} onSubmit={() => send.mutate(typed)}>
      <LiteralInput
        label={t('publicSide.field')}
        description={t('publicSide.fieldHint')}
        name="address"
        placeholder="https://tracuu.example.org"
        value={typed}
        onChange={(event) => setTyped(event.currentTarget.value)}
      />
      {address !== '' && typed !== address && <Note tone="wait">{t('publicSide.keepOld', { address })}</Note>}
      {address !== '' && typed !== address && phones && <Note tone="wait">{t('publicSide.phones.keepOld')}</Note>}
    </FormDialog>
  )
}

function PhonesDialog({ turn, ...dialog }: ChangeProps & { turn: 'turnOn' | 'turnOff' }) {
  const { t } = useWords(lookupTexts)
  const api = useApi(lookupCalls)
  const send = useWrite([], api.setHamletPhones, { onSuccess: dialog.onClose })
  return (
    <FormDialog
      {...dialog}
      mutation={send}
      submitLabel={t(`publicSide.phones.${turn}`)}
      onSubmit={() => send.mutate(turn === 'turnOn')}
    >
      <p>{t(`publicSide.phones.${turn}Hint`)}</p>
    </FormDialog>
  )
}

function Learners({ side: { communes, address } }: { side: Side }) {
  const { t } = useWords(lookupTexts)
  const learned = communes.filter(({ state }) => state === 'answered').length
  const title = t(address === '' ? 'publicSide.ended' : 'publicSide.learned', { learned, all: communes.length })
  return (
    <>
      <Note tone={learned < communes.length ? 'wait' : 'plain'} title={title}>
        {learned < communes.length && t('publicSide.behind')}
      </Note>
      <LearnersTable
        label={t('publicSide.communes')}
        communes={communes}
        states={states}
        nameOf={(state) => t(`publicSide.states.${state}`)}
        hasLearned={(state) => state === 'answered'}
        unanswered={t('publicSide.older')}
      />
    </>
  )
}
