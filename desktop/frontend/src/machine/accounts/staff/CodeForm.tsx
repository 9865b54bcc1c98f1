// A way in for a first sign-in or a forgotten password: a slip for the office's PCs, or a code for one machine.
import { Button, Select, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useNode } from '../../../base/api/queries'
import { useSetting } from '../../../base/api/settings'
import type { Officer } from '../../../base/api/types'
import { showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Form } from '../../../base/ui/Form'
import { Reading } from '../../../base/ui/Reading'
import { hasOrdinaryPC, MadeSlips, SlipsElsewhere, useMakeSlips } from '../passwords/Slips'
import css from '../../../base/ui/settings.module.css'
import { passwordsCalls } from '../passwords/calls'
import { membersCalls } from '../../../server/members/calls'
import { type SignInCode, officersCalls } from './calls'
import { passwordsTexts } from '../passwords/texts'
import { officersTexts } from './texts'

const here = ''
const slip = 'slip'

/** What a way in can be made for on this machine. It is undefined until the node has answered. */
function useChoices() {
  const { t } = useWords(officersTexts)
  const api = useApi(membersCalls)
  const node = useNode().data
  const { data: shared, isPending } = useSetting(passwordsCalls, 'sharedPasswords')
  // A server's peers are the offices' machines. Its fellow members have a list of their own.
  const atServer = node?.role === 'province'
  const cluster = useQuery({
    queryKey: ['office', 'provinceMembers'],
    queryFn: () => api.provinceMembers(),
    enabled: atServer,
  }).data
  if (isPending) return undefined
  if (shared?.shares !== true) {
    const others = atServer
      ? cluster?.members.filter((member) => !member.here)
      : node?.peers.filter(({ role, lost }) => role !== 'province' && lost !== true)
    return [
      { value: here, label: `${node?.name ?? ''} (${t('officers.here')})` },
      ...(others ?? []).map((other) => ({ value: other.device, label: other.name })),
    ]
  }
  const self = shared.machines.find((machine) => machine.here)
  const isTrusted = self?.main === true || self?.marked === true
  const own = shared.machines
    .filter((machine) => (machine.main || machine.marked ? isTrusted : !machine.shared))
    .map(({ name, main, marked, ...machine }) => ({
      value: machine.here ? here : machine.device,
      label: t(`slips.own.${marked ? 'marked' : main ? 'main' : 'other'}`, { name }),
    }))
  if (self?.main !== true) return own
  const slips = { value: slip, label: t('slips.choice') }
  return hasOrdinaryPC(shared.machines) ? [slips, ...own] : [...own, slips] // The first one is proposed.
}

type Props = {
  officer: Officer
  /** The code that came with adding her. An office that shares passwords gives her a slip instead. */
  first: SignInCode | undefined
  onDone: () => void
}

export function CodeForm({ officer, first, onDone }: Props) {
  const { t } = useWords(officersTexts, passwordsTexts)
  const api = useApi(officersCalls)
  const shared = useSetting(passwordsCalls, 'sharedPasswords').data
  const choices = useChoices()
  const [picked, pick] = useState<string | null>(null)
  const chosen = picked ?? choices?.[0]?.value
  const code = useMutation({ mutationFn: (device: string) => api.officerCode(officer.id, device), gcTime: 0 })
  const slips = useMakeSlips()
  if (choices === undefined) return <Reading />
  if (slips.data !== undefined) return <MadeSlips slips={slips.data} onDone={onDone} />
  const shown = code.data ?? (shared?.shares === true ? undefined : first)
  if (shown !== undefined) return <MadeCode officer={officer} code={shown} forHere={chosen === here} onDone={onDone} />
  const elsewhere = shared?.shares === true && <SlipsElsewhere machines={shared.machines} />
  if (chosen === undefined) return elsewhere
  return (
    <Form
      onSubmit={() => (chosen === slip ? slips.mutate([officer.id]) : code.mutate(chosen))}
      mutation={chosen === slip ? slips : code}
      submitLabel={t(chosen === slip ? 'slips.make' : 'officers.codeMake')}
      submitProps={{ 'data-autofocus': true }}
      onCancel={onDone}
    >
      {elsewhere}
      <Select label={t('officers.codeAt')} data={choices} value={chosen} onChange={pick} allowDeselect={false} />
      {chosen === slip && <p>{t('slips.replaces')}</p>}
    </Form>
  )
}

type MadeProps = { officer: Officer; code: SignInCode; forHere: boolean; onDone: () => void }

export function MadeCode({ officer, code, forHere, onDone }: MadeProps) {
  const { t } = useWords(officersTexts)
  return (
    <>
      <p className={css.code} data-code>
        {code.code}
      </p>
      <p>
        {t('officers.codeHow', { name: officer.name, machine: code.device_name, until: showMoment(code.until_ms) })}
      </p>
      {forHere && <p>{t('officers.codeRestart')}</p>}
      {code.link !== undefined && (
        <TextInput
          label={t('officers.codeLink')}
          readOnly
          value={code.link}
          onFocus={(event) => event.currentTarget.select()}
        />
      )}
      <div>
        <Button onClick={onDone} autoFocus>
          {t('app.close')}
        </Button>
      </div>
    </>
  )
}
