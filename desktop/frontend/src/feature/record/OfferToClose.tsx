// An incoming document whose tasks are all done offers to be closed.
import { Button, Group } from '@mantine/core'
import { useLinks, useReadOnly, useRecord } from '../../base/api/queries'
import type { CollectionProps, Links, Move, Rec } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { useTakeStep } from './NextSteps'
import { recordTexts } from './texts'

const incoming = 'documents'

type Props = CollectionProps & { id: string }

/** Stands on the page of the document, and of each record that has it among its `origins`. */
export function OfferToClose({ schema, collection, id, origins }: Props & Pick<Links, 'origins'>) {
  const documents = schema.collections.find((known) => known.id === incoming)
  const origin = origins.find(({ record }) => record?.collection === incoming)?.record?.id
  const document = collection.id === incoming ? id : origin
  if (documents === undefined || document === undefined) return null
  return <WhenTasksAreDone schema={schema} collection={documents} id={document} />
}

function WhenTasksAreDone({ id, ...pack }: Props) {
  const record = useRecord(incoming, id).data
  const progress = useLinks(incoming, id).data?.progress
  const readOnly = useReadOnly(pack.collection)
  const finish = record?.moves?.find((move) => move.id === 'finish') as Move | undefined
  if (readOnly || record === undefined || finish === undefined || progress === undefined) return null
  return progress.done === progress.total && <Offer {...pack} record={record} finish={finish} />
}

function Offer({ finish, ...props }: CollectionProps & { record: Rec; finish: Move }) {
  const { t } = useWords(recordTexts)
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
