// A marked machine takes no shared password, so its officers need codes for it before it is next switched off.
import { Button, Group, Stack } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import { useSetting } from '../../base/api/settings'
import type { Officer } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { Dialog } from '../../base/ui/Dialog'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { MadeCode } from '../../machine/accounts/staff/CodeForm'
import { officersCalls } from '../../machine/accounts/staff/calls'
import { officersTexts } from '../../machine/accounts/staff/texts'
import { useIsLeader } from '../../machine/accounts/staff/useRoles'
import { restrictedTexts } from './texts'

type Props = { machine: { device: string; name: string; self: boolean }; close: () => void }

export function MarkedCodes({ machine, close }: Props) {
  const { t } = useWords(restrictedTexts)
  const officers = useSetting(officersCalls, 'officeOfficers').data ?? []
  const leaders = officers.filter(useIsLeader()).filter(({ left }) => left === null)
  return (
    <Dialog onClose={close} title={t('slips.marked.title', { name: machine.name })} closeOnClickOutside={false}>
      <CodeButtons
        device={machine.device}
        forHere={machine.self}
        officers={leaders}
        doneLabel={t('app.close')}
        onDone={close}
      >
        {t('slips.marked.next')}
      </CodeButtons>
    </Dialog>
  )
}

type ButtonsProps = {
  device: string
  forHere: boolean
  officers: Officer[]
  doneLabel: string
  onDone: () => void
  children: string
}

/** A sentence, and a button for each officer that makes her code for a machine. */
export function CodeButtons({ device, forHere, officers, doneLabel, onDone, children }: ButtonsProps) {
  const { t } = useWords(officersTexts)
  const api = useApi(officersCalls)
  const make = useMutation({ mutationFn: (officer: Officer) => api.officerCode(officer.id, device), gcTime: 0 })
  if (make.isSuccess)
    return <MadeCode officer={make.variables} code={make.data} forHere={forHere} onDone={make.reset} />
  return (
    <Stack>
      <p>{children}</p>
      {make.isError && <ProblemNote error={make.error} />}
      <Group>
        {officers.map((officer, i) => (
          <Button key={officer.id} disabled={make.isPending} onClick={() => make.mutate(officer)} autoFocus={i === 0}>
            {t('officers.codeFor', { name: officer.name })}
          </Button>
        ))}
        <Button variant="default" onClick={onDone}>
          {doneLabel}
        </Button>
      </Group>
    </Stack>
  )
}
