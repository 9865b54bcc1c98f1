// Another machine's page, over this one's line to it.
import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { asProblem } from '../../base/api/problem'
import { useApi, useNode } from '../../base/api/queries'
import type { CoveredDevice } from '../../base/api/types'
import { useNotice } from '../../base/ui/notices'
import { useWords } from '../../base/i18n'
import { problemSentence } from '../../base/ui/ProblemNote'
import { machinesCalls } from './calls'
import { machinesFirstTexts } from './texts.first'

/** Goes to the other machine's page, which leads back here. */
export function OpenPage({ machine }: { machine: Pick<CoveredDevice, 'device'> }) {
  const { t } = useWords(machinesFirstTexts)
  const api = useApi(machinesCalls)
  const notice = useNotice()
  const visited = useNode().data?.visited
  const open = useMutation({
    mutationFn: () => api.visit(machine.device),
    onError: (error) => notice(t('care.openPage'), problemSentence(asProblem(error), t)),
    onSuccess: ({ url }) => location.assign(`${url}#home=${encodeURIComponent(location.origin)}`),
  })
  if (visited !== false) return null
  return (
    <Button size="compact-sm" variant="default" loading={open.isPending} onClick={() => open.mutate()}>
      {t('care.openPage')}
    </Button>
  )
}
