// Where a server announces its addresses, and sees which communes have learned them.
import { useState } from 'react'
import { LiteralInput } from '../../base/ui/literal'
import { useApi, useWrite } from '../../base/api/queries'
import type { components } from '../../base/api/schema'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Part } from '../../base/ui/Part'
import { useSetting } from '../../base/api/settings'
import { FormDialog } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { Loaded } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { SettingRows, type ChangeProps, type SettingRow } from '../../office/rules/SettingRows'
import { LearnersTable } from './LearnersTable'
import { useWebSetting } from '../../server/citizens/websettings/useWebSetting'
import { addressesCalls } from './calls'
import { addressesTexts } from './texts'

type Addresses = components['schemas']['ServerAddresses']
type Learner = components['schemas']['AddressLearner']

const lookMs = 5_000
const states = ['queued', 'arrived', 'learned', 'reached'] as const
const hasLearned = (state: Learner['state']) => state === 'learned' || state === 'reached'

export function AddressesPage() {
  const { t } = useWords(addressesTexts)
  const query = useSetting(addressesCalls, 'serverAddresses', lookMs)
  const pageName = useWebSetting('page_name')
  const row = (status: Addresses): SettingRow => ({
    name: t('settings.addresses'),
    value: status.addresses.join('\n'),
    remark:
      status.announced_ms === 0
        ? t('addresses.unset')
        : status.thin_port !== undefined && t('addresses.thinPort', { port: String(status.thin_port) }),
    dialog: (props) => <AddressDialog {...props} status={status} />,
  })
  return (
    <Part title={t('settings.addresses')} hint={t('settings.addressesHint')}>
      {pageName.error !== null && <ProblemNote error={pageName.error} />}
      <Loaded query={query}>
        {(status) => (
          <>
            <SettingRows rows={[row(status), ...pageName.rows]} />
            {status.communes.length > 0 && <Learners status={status} />}
          </>
        )}
      </Loaded>
    </Part>
  )
}

function AddressDialog({ status, ...dialog }: ChangeProps & { status: Addresses }) {
  const { t } = useWords(addressesTexts)
  const api = useApi(addressesCalls)
  const [typed, setTyped] = useState(status.addresses.join('\n'))
  const announce = useWrite([], api.announceAddresses, { onSuccess: dialog.onClose })
  return (
    <FormDialog
      {...dialog}
      mutation={announce}
      submitLabel={t('addresses.announce')}
      onSubmit={() => announce.mutate(typed.split(/[\s,;]+/).filter((address) => address !== ''))}
    >
      <LiteralInput
        label={t('addresses.field')}
        description={t('addresses.fieldHint')}
        name="addresses"
        rows={4}
        value={typed}
        onChange={(event) => setTyped(event.currentTarget.value)}
      />
      {!status.named && <Note tone="plain">{t('addresses.useName')}</Note>}
    </FormDialog>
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
