// The next step of an outgoing document, in its row of the list.
import { Button } from '@mantine/core'
import type { CollectionProps, Rec, Task } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { isEmpty } from '../../../base/schema/fields'
import { rowSteps } from '../../../feature/record/Outstanding'
import { useRowStep } from '../../../feature/record/useRowStep'
import { useNumberedElsewhere } from './useNumberedElsewhere'

export function RowStep({ schema, collection, record, task }: CollectionProps & { record: Rec; task: Task }) {
  const { label } = useWords()
  const { button, asking } = useRowStep(schema, collection, task, record)
  const elsewhere = useNumberedElsewhere(record)
  const [step] = rowSteps(task, task.next === null ? [] : [task.next])
  // Where another system gives the numbers, the document's page asks for its number.
  const passed = ['return', elsewhere && 'issue', !isEmpty(record.values.NgayChuyen) && 'send']
  const offered = step !== undefined && !passed.includes(step.id)
  return (
    <>
      {offered && (
        <Button variant="default" data-move={step.id} data-next={step.id} {...button(step)}>
          {label(step.label)}
        </Button>
      )}
      {asking}
    </>
  )
}
