// Cutting and restoring lines, on nodes that were started as a demo.
import { Button } from '@mantine/core'
import { useApi, useNode, useWrite } from '../../base/api/queries'
import type { Peer } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { Page } from '../../base/ui/Page'
import { Table, type Column } from '../../base/ui/Table'
import { contactText, lineState } from '../../feature/network/line'
import { diagnosticsCalls } from './calls'
import { networkTexts } from '../../feature/network/texts'
import { provinceJoinFirstTexts } from '../../peers/joining/provincejoin/texts.first'
import { diagnosticsTexts } from './texts'

export function DemoPage() {
  const { t } = useWords(diagnosticsTexts, networkTexts, provinceJoinFirstTexts)
  const node = useNode()
  const api = useApi(diagnosticsCalls)
  const line = useWrite(['node'], ({ device, cut }: { device: string; cut: boolean }) => api.cutLine(device, cut))
  const columns: Column<Peer>[] = [
    { id: 'name', header: t('demo.line'), value: ({ name }) => name },
    {
      id: 'state',
      header: t('demo.state'),
      value: (peer) => t(`line.${lineState(peer)}`),
      detail: (peer) => contactText(peer, t),
    },
    {
      id: 'action',
      header: t('demo.action'),
      kind: 'actions',
      cell: ({ device, name, cut }) => (
        <Button
          variant={cut ? 'filled' : 'default'}
          onClick={() => line.mutate({ device, cut: !cut })}
          aria-label={`${t(cut ? 'demo.restore' : 'demo.cut')}: ${name}`}
          data-action={cut ? 'restore' : 'cut'}
        >
          {t(cut ? 'demo.restore' : 'demo.cut')}
        </Button>
      ),
    },
  ]
  return (
    <Page title={t('demo.title')} tabTitle={t('other.demo')} lead={t('demo.explain')} width="narrow">
      <Table
        label={t('machine.lines')}
        columns={columns}
        rows={node.data?.peers}
        error={line.error ?? node.error}
        rowKey={({ device }) => device}
        rowProps={({ device, role }) => ({ 'data-peer-row': device, 'data-role': role })}
      />
    </Page>
  )
}
