// An incoming document whose tasks are all done offers to be closed.
import { Button, Group } from '@mantine/core'
import { useLinks, useReadOnly, useRecord } from '../api/queries'
import type { Move, Rec } from '../api/types'
import { useWords } from '../i18n'
import { Note } from '../ui/Note'
import { useTakeStep } from './NextSteps'
import type { CollectionProps } from './RecordPage'

export const incoming = 'documents'

/** It stands on the document's page, and on that of each of its tasks. `collection` is the document's. */
export function OfferToClose({ id, ...pack }: CollectionProps & { id: string }) {
  const record = useRecord(incoming, id).data
  const progress = useLinks(incoming, id).data?.progress
  const readOnly = useReadOnly(pack.collection)
  const finish = record?.moves?.find((move) => move.id === 'finish') as Move | undefined
  if (readOnly || record === undefined || finish === undefined || progress === undefined) return null
  return progress.done === progress.total && <Offer {...pack} record={record} finish={finish} />
}

function Offer({ finish, ...props }: CollectionProps & { record: Rec; finish: Move }) {
  const { t } = useWords()
  const { take, asking } = useTakeStep(props)
  return (
    <Note tone="plain">
      <Group gap="xs">
        {t('outgoing.tasksDone')}
        <Button size="compact-sm" onClick={() => take({ ...finish, offers: [] })}>
          {t('outgoing.closeIncoming')}
        </Button>
      </Group>
      {asking}
    </Note>
  )
}
