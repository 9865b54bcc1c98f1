// The usual way to add a PC: the administrator types the code that it shows, and gives it a name.
import { TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { LiteralInput } from '../../../base/ui/literal'
import type { Api } from '../../../base/api/client'
import { useApi } from '../../../base/api/queries'
import { useSetting } from '../../../base/api/settings'
import { useWords } from '../../../base/i18n'
import { Form } from '../../../base/ui/Form'
import { sleep } from '../../../base/api/sleep'
import { machinesCalls } from '../../../machine/machines/calls'
import { type Invitation, officeJoinCalls } from './calls'
import { setupTexts } from '../setup/texts'
import { officeJoinTexts } from './texts'

const openingMs = 500

export type NewMachine = { code: string; machine: string }

/** Before its first invitation, the node opens again with a port for the others. */
async function add(api: Api, machine: NewMachine): Promise<Invitation> {
  for (;;) {
    const now = await api.with(officeJoinCalls).addMachine(machine)
    if (now.state !== 'opening') return now
    await sleep(openingMs)
  }
}

function useFreeName() {
  const { t } = useWords(officeJoinTexts)
  const machines = (useSetting(machinesCalls, 'machines').data ?? []).filter(({ role }) => role !== 'province')
  for (let number = Math.max(2, machines.length + 1); ; number++) {
    const free = t('addMachine.proposedName', { number })
    if (!machines.some(({ name }) => name === free)) return free
  }
}

type Props = { typed: NewMachine | null; onBegun: (now: Invitation, typed: NewMachine) => void }

export function AddByCode({ typed, onBegun }: Props) {
  const { t } = useWords(officeJoinTexts, setupTexts)
  const api = useApi()
  const free = useFreeName()
  const [code, setCode] = useState(typed?.code ?? '')
  const [name, setName] = useState(typed?.machine)
  const begin = useMutation({ mutationFn: (machine: NewMachine) => add(api, machine), onSuccess: onBegun })
  return (
    <Form
      onSubmit={() => begin.mutate({ code: code.trim(), machine: (name ?? free).trim() })}
      mutation={begin}
      submitLabel={t('addMachine.add')}
      busyLabel={t('addMachine.opening')}
    >
      <p>{t('addMachine.typeCode')}</p>
      <LiteralInput
        label={t('addMachine.stickCode')}
        placeholder="XXXX-XXXX-XXXX-XXXX-XXXX"
        value={code}
        onChange={(event) => setCode(event.currentTarget.value)}
        name="machine-code"
        maxLength={64}
        autoFocus
        data-autofocus
      />
      <TextInput
        label={t('addMachine.name')}
        description={t('setup.machineHint')}
        value={name ?? free}
        onChange={(event) => setName(event.currentTarget.value)}
        name="machine"
        maxLength={64}
      />
    </Form>
  )
}
