// The choice between an office that the server had forgotten, and the one that it has for the same commune.
import { Checkbox, Radio, Stack } from '@mantine/core'
import { useState } from 'react'
import { PasswordInput } from '../../../base/ui/literal'
import { useApi, useWrite } from '../../../base/api/queries'
import { showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { FormDialog } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { type ForgottenOffice, type RivalMachine, handbackCalls } from './calls'
import { provinceTexts } from '../texts'
import { handbackTexts } from './texts'

const namesOf = (machines: RivalMachine[]) => machines.map(({ name }) => name).join(', ')

export function ChooseOffice({ office, onClose }: { office: ForgottenOffice; onClose: () => void }) {
  const { t } = useWords(handbackTexts, provinceTexts)
  const rivals = office.rivals ?? []
  const pcs = rivals.filter(({ main }) => main !== true)
  const mains = rivals.filter(({ main }) => main === true)
  // Nothing is chosen for her, unless the rival is revoked already and only the passphrase is left to type.
  const [stays, setStays] = useState(rivals.length > 0 ? '' : 'forgotten')
  const [keep, setKeep] = useState<string[]>([])
  const [passphrase, setPassphrase] = useState('')
  const answer = useWrite([], useApi(handbackCalls).takeOfficeBack, { onSuccess: onClose })
  const accept = stays === 'forgotten'
  const needsPassphrase = accept && office.needs_passphrase === true
  const revoked = rivals.filter(({ device, waiting }) => waiting !== true && !keep.includes(device))
  const waiting = rivals.filter((machine) => machine.waiting === true)
  // Two main machines often have the same name.
  const describe = ({ name, device, joined_ms, waiting: waits }: RivalMachine) =>
    t(`handback.choose.${waits === true ? 'waiting' : 'joined'}`, {
      name,
      id: device.slice(0, 8),
      when: showMoment(joined_ms),
    })
  const choice = accept ? { revoke_rivals: rivals.length > 0, keep, passphrase } : {}
  return (
    <FormDialog
      title={t(rivals.length > 0 ? 'handback.choose.title' : 'handback.takeBack')}
      submitLabel={t('handback.choose.submit')}
      mutation={answer}
      disabled={stays === '' || (needsPassphrase && passphrase === '')}
      onSubmit={() => answer.mutate({ id: office.id, accept, ...choice })}
      onClose={onClose}
    >
      <b>{office.commune.name}</b>
      {rivals.length > 0 && (
        <Radio.Group
          label={t('handback.choose.which')}
          description={t('handback.choose.hint')}
          value={stays}
          onChange={setStays}
        >
          <Stack gap="xs" mt="xs">
            <Radio
              value="forgotten"
              label={describe({ name: office.machine, device: office.device ?? '', joined_ms: office.joined_ms })}
              description={t('handback.choose.forgottenHint')}
            />
            <Radio value="present" label={(mains.length > 0 ? mains : pcs).map(describe).join('; ')} />
          </Stack>
        </Radio.Group>
      )}
      {accept && pcs.length > 0 && (
        <Checkbox.Group
          label={t('handback.choose.keep')}
          description={t('handback.choose.keepHint')}
          value={keep}
          onChange={setKeep}
        >
          <Stack gap="xs" mt="xs">
            {pcs.map(({ device, name }) => (
              <Checkbox key={device} value={device} label={name} />
            ))}
          </Stack>
        </Checkbox.Group>
      )}
      {accept && revoked.length > 0 && (
        <Note tone="wait">
          {t('handback.choose.revokes', { names: namesOf(revoked) })} {t('handback.choose.sentStays')}
        </Note>
      )}
      {accept && waiting.length > 0 && <p>{t('handback.choose.cancels', { names: namesOf(waiting) })}</p>}
      {stays === 'present' && <Note tone="wait">{t('handback.choose.refuses', { name: office.machine })}</Note>}
      {needsPassphrase && (
        <PasswordInput
          label={t('invite.passphrase')}
          name="passphrase"
          autoComplete="off"
          value={passphrase}
          onChange={(event) => setPassphrase(event.currentTarget.value)}
        />
      )}
    </FormDialog>
  )
}
