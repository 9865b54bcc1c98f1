// Whether a province's public side is on, the address that slips name, and which communes know it.
import { useState } from 'react'
import { LiteralInput } from '../../base/ui/literal'
import { useApi, useWrite } from '../../base/api/queries'
import type { components } from '../../base/api/schema'
import { useWords } from '../../base/i18n'
import { Part } from '../../base/ui/Part'
import { useSetting } from '../../base/api/settings'
import { Form } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { LearnersTable } from '../../peers/addresses/LearnersTable'
import { PublicPortForm } from '../../server/websettings/WebSettings'
import { lookupCalls } from './calls'
import { addressesTexts } from '../../peers/addresses/texts'
import { lookupFirstTexts } from './texts.first'
import { lookupTexts } from './texts'

type Side = components['schemas']['PublicSide']

const lookMs = 5_000
const states = ['queued', 'arrived', 'answered'] as const

export function PublicPage() {
  const { t } = useWords(lookupFirstTexts)
  const { data: side, ...status } = useSetting(lookupCalls, 'publicSide', lookMs)
  return (
    <Part title={t('settings.public')} hint={t('settings.publicHint')}>
      {status.isError && <ProblemNote error={status.error} />}
      {status.isPending && <Reading />}
      {side !== undefined && <Port side={side} />}
      <PublicPortForm />
      {side !== undefined && <AddressForm address={side.address} />}
      {side !== undefined && side.communes.length > 0 && <Learners side={side} />}
    </Part>
  )
}

function Port({ side: { port, address } }: { side: Side }) {
  const { t } = useWords(lookupTexts)
  if (port.serving)
    return (
      <Note tone="plain" title={t('publicSide.serving', { listen: port.listen })}>
        {t('publicSide.members')}
      </Note>
    )
  return (
    <Note tone="wait" title={t(port.listen === '' ? 'publicSide.off' : 'publicSide.failed')}>
      {port.listen === '' ? t('publicSide.turnOn') : port.error} {address !== '' && <b>{t('publicSide.promised')}</b>}
    </Note>
  )
}

function AddressForm({ address }: { address: string }) {
  const { t } = useWords(lookupTexts, addressesTexts)
  const api = useApi(lookupCalls)
  const [typed, setTyped] = useState<string>()
  const send = useWrite([], api.setPublicAddress, { onSuccess: () => setTyped(undefined) })
  return (
    <Card>
      <Form
        mutation={send}
        dirty={typed !== undefined}
        submitLabel={t('addresses.announce')}
        onSubmit={() => send.mutate(typed ?? address)}
        actions={send.isSuccess && typed === undefined && <span role="status">{t('connection.saved')}</span>}
      >
        <LiteralInput
          label={t('publicSide.field')}
          description={t('publicSide.fieldHint')}
          name="address"
          placeholder="https://tracuu.example.org"
          value={typed ?? address}
          onChange={(event) => setTyped(event.currentTarget.value)}
        />
        {address !== '' && typed !== undefined && typed !== address && (
          <Note tone="wait">{t('publicSide.keepOld', { address })}</Note>
        )}
        {address !== '' && (
          <a href={address} target="_blank" rel="noreferrer">
            {t('publicSide.open')}
          </a>
        )}
      </Form>
    </Card>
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
