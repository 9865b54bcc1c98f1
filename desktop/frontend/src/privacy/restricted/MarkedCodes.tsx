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
  const { t } = useWords(officersTexts, restrictedTexts)
  const api = useApi(officersCalls)
  const officers = useSetting(officersCalls, 'officeOfficers').data ?? []
  const leaders = officers.filter(useIsLeader()).filter(({ left }) => left === null)
  const make = useMutation({ mutationFn: (officer: Officer) => api.officerCode(officer.id, machine.device), gcTime: 0 })
  return (
    <Dialog onClose={close} title={t('slips.marked.title', { name: machine.name })} closeOnClickOutside={false}>
      {make.isSuccess ? (
        <MadeCode officer={make.variables} code={make.data} forHere={machine.self} onDone={make.reset} />
      ) : (
        <Stack>
          <p>{t('slips.marked.next')}</p>
          {make.isError && <ProblemNote error={make.error} />}
          <Group>
            {leaders.map((leader) => (
              <Button key={leader.id} disabled={make.isPending} onClick={() => make.mutate(leader)}>
                {t('officers.codeFor', { name: leader.name })}
              </Button>
            ))}
            <Button variant="default" onClick={close}>
              {t('app.close')}
            </Button>
          </Group>
        </Stack>
      )}
    </Dialog>
  )
}
