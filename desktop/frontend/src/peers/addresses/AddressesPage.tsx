// Where a server announces its addresses, and sees which communes have learned them.
import { useState } from 'react'
import { LiteralInput } from '../../base/ui/literal'
import { useApi, useWrite } from '../../base/api/queries'
import type { components } from '../../base/api/schema'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Part } from '../../base/ui/Part'
import { useSetting } from '../../base/api/settings'
import { Form } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { LearnersTable } from './LearnersTable'
import { PageNameForm } from '../../server/websettings/WebSettings'
import { addressesCalls } from './calls'
import { addressesFirstTexts } from './texts.first'
import { addressesTexts } from './texts'

type Addresses = components['schemas']['ServerAddresses']
type Learner = components['schemas']['AddressLearner']

const lookMs = 5_000
const states = ['queued', 'arrived', 'learned', 'reached'] as const
const hasLearned = (state: Learner['state']) => state === 'learned' || state === 'reached'

export function AddressesPage() {
  const { t } = useWords(addressesFirstTexts)
  const status = useSetting(addressesCalls, 'serverAddresses', lookMs)
  return (
    <Part title={t('settings.addresses')} hint={t('settings.addressesHint')}>
      {status.isError && <ProblemNote error={status.error} />}
      {status.isPending && <Reading />}
      {status.data !== undefined && <AddressForm status={status.data} />}
      {status.data !== undefined && status.data.communes.length > 0 && <Learners status={status.data} />}
      <PageNameForm />
    </Part>
  )
}

function AddressForm({ status }: { status: Addresses }) {
  const { t } = useWords(addressesTexts)
  const api = useApi(addressesCalls)
  const [typed, setTyped] = useState<string>()
  const announce = useWrite([], api.announceAddresses, { onSuccess: () => setTyped(undefined) })
  const text = typed ?? status.addresses.join('\n')
  return (
    <Card>
      <Form
        mutation={announce}
        dirty={typed !== undefined}
        submitLabel={t('addresses.announce')}
        onSubmit={() => announce.mutate(text.split(/[\s,;]+/).filter((address) => address !== ''))}
        actions={announce.isSuccess && typed === undefined && <span role="status">{t('connection.saved')}</span>}
      >
        {status.announced_ms === 0 && <Note tone="wait">{t('addresses.unset')}</Note>}
        <LiteralInput
          label={t('addresses.field')}
          description={t('addresses.fieldHint')}
          name="addresses"
          rows={4}
          value={text}
          onChange={(event) => setTyped(event.currentTarget.value)}
        />
        {!status.named && <Note tone="plain">{t('addresses.useName')}</Note>}
      </Form>
    </Card>
  )
}

function Learners({ status: { communes, announced_ms } }: { status: Addresses }) {
  const { t } = useWords(addressesTexts)
  const learned = communes.filter(({ state }) => hasLearned(state)).length
  const reached = communes.filter(({ state }) => state === 'reached').length
  return (
    <>
      <Note
        tone={learned < communes.length ? 'wait' : 'plain'}
        title={t('addresses.since', { at: showMoment(announced_ms), learned, reached, all: communes.length })}
      >
        {learned < communes.length && t('addresses.behind')}
      </Note>
      <LearnersTable
        label={t('addresses.communes')}
        communes={communes}
        states={states}
        nameOf={(state) => t(`addresses.states.${state}`)}
        hasLearned={hasLearned}
        unanswered={t('addresses.older')}
      />
    </>
  )
}
