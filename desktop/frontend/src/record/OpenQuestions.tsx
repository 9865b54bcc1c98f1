// What the reception left for later: what is still to be asked of the citizen, answered where it stands.
import { TextInput } from '@mantine/core'
import { useState } from 'react'
import { useSaveValues } from '../api/queries'
import type { Rec } from '../api/types'
import { useNotice } from '../app/notices'
import { useWords } from '../i18n'
import { fields, leftForLater } from '../reception/state'
import { FieldGrid, Form } from '../ui/Form'
import { Card } from '../ui/Page'

export function OpenQuestions({ record }: { record: Rec }) {
  const { t } = useWords()
  const notice = useNotice()
  const [said, setSaid] = useState<Record<number, string>>({})
  const answers = record.values[fields.said]
  const open = leftForLater(answers)
  const save = useSaveValues(record, () => notice(t('record.saved')))
  if (open.size === 0 || !Array.isArray(answers)) return null
  const isSaid = (at: number) => (said[at] ?? '').trim() !== ''
  const submit = () => {
    const lines = answers.map((line, at) => (isSaid(at) ? `${open.get(at) ?? ''}: ${(said[at] ?? '').trim()}` : line))
    if (answers.some((_, at) => isSaid(at))) save.mutate({ [fields.said]: lines })
  }
  return (
    <Card title={t('reception.stillOpen')}>
      <Form
        aria-label={t('reception.stillOpen')}
        data-open-questions={open.size}
        onSubmit={submit}
        mutation={save}
        submitLabel={t('reception.answer')}
        submitProps={{ variant: 'default' }}
      >
        <FieldGrid>
          {Array.from(open, ([at, question]) => (
            <TextInput
              key={at}
              label={question}
              autoComplete="off"
              value={said[at] ?? ''}
              onChange={(e) => setSaid({ ...said, [at]: e.currentTarget.value })}
            />
          ))}
        </FieldGrid>
      </Form>
    </Card>
  )
}
