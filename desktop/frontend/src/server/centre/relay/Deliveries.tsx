// At the centre: how far a directive, report request or rule has come in each province.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { Dialog } from '../../../base/ui/Dialog'
import { Table, type Column } from '../../../base/ui/Table'
import { countsOf, stateOf } from './words'
import { type Delivery, relayCalls } from './calls'
import { relayTexts } from './texts'

/** `id` is a directive's id, a rule's record, or "report/" and a report's id. */
export function useDeliveries(id: string, enabled = true) {
  const api = useApi(relayCalls)
  // A receipt changes no record, and is announced like a change of the figures.
  return useQuery({ queryKey: ['kpis', 'deliveries', id], queryFn: () => api.centreDeliveries(id), enabled })
}

export function Deliveries({ id }: { id: string }) {
  const { t } = useWords(relayTexts)
  const { data, error } = useDeliveries(id)
  const columns: Column<Delivery>[] = [
    { id: 'name', header: t('relay.province'), value: ({ name }) => name, sortable: 'asc' },
    { id: 'state', header: t('asks.standing'), value: (delivery) => stateOf(delivery, t), sortable: 'asc' },
    { id: 'communes', header: t('relay.communes'), value: (delivery) => countsOf(delivery, t) },
  ]
  return (
    <Table
      exportable
      label={t('relay.deliveries')}
      columns={columns}
      rows={data?.provinces}
      error={error}
      rowKey={({ code }) => code}
    />
  )
}

export function DeliveriesButton({ id, title }: { id: string; title: string }) {
  const { t } = useWords(relayTexts)
  const [opened, setOpened] = useState(false)
  return (
    <>
      <Button variant="default" onClick={() => setOpened(true)}>
        {t('relay.byProvince')}
      </Button>
      <Dialog size={900} opened={opened} onClose={() => setOpened(false)} title={title}>
        {opened && <Deliveries id={id} />}
      </Dialog>
    </>
  )
}
