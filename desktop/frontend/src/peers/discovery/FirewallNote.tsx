// Shown only while Windows Firewall may keep the office's other machines out, with the step that ends it.
import { Button } from '@mantine/core'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { firewallCalls } from './calls'
import { firewallTexts } from './texts'

const key = ['office', 'firewall']
const askingMs = 1000

export function FirewallNote() {
  const { t } = useWords(firewallTexts)
  const api = useApi(firewallCalls)
  const client = useQueryClient()
  const { data: status } = useQuery({
    queryKey: key,
    queryFn: api.firewall,
    staleTime: 0,
    refetchInterval: ({ state }) => (state.data?.state === 'asking' ? askingMs : false),
  })
  const open = useMutation({ mutationFn: api.openFirewall, onSuccess: (now) => client.setQueryData(key, now) })
  if (status === undefined || status.state === 'clear') return null
  return (
    <Note tone={status.state === 'blocked' || status.state === 'failed' ? 'bad' : 'wait'}>
      <p role="status" data-firewall={status.state}>
        {t(`firewall.${status.state}`, { ports: status.ports.join(', ') })}
      </p>
      {open.isError && <ProblemNote error={open.error} />}
      <div>
        <Button variant="default" loading={open.isPending || status.state === 'asking'} onClick={() => open.mutate()}>
          {t('firewall.open')}
        </Button>
      </div>
    </Note>
  )
}
