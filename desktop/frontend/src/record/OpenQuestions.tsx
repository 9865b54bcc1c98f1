// What the reception left for later: what is still to be asked of the citizen, answered where it stands.
import { TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { useAcceptRecord, useApi } from '../api/queries'
import type { Rec } from '../api/types'
import { useNotice } from '../app/notices'
import { useWords } from '../i18n'
import { fields, leftForLater } from '../reception/state'
import { FieldGrid, Form } from '../ui/Form'
import { Card } from '../ui/Page'

export function OpenQuestions({ record }: { record: Rec }) {
  const { t } = useWords()
  const api = useApi()
  const accept = useAcceptRecord()
  const notice = useNotice()
  const [said, setSaid] = useState<Record<number, string>>({})
  const answers = record.values[fields.said]
  const open = leftForLater(answers)
  const save = useMutation({
    mutationFn: (lines: string[]) =>
      api.change(record.collection, record.id, { version: record.version, values: { [fields.said]: lines } }),
    onSuccess: (saved) => {
      accept(saved)
      notice(t('record.saved'))
    },
  })
  if (open.size === 0 || !Array.isArray(answers)) return null
  const isSaid = (at: number) => (said[at] ?? '').trim() !== ''
  const submit = () => {
    if (answers.some((_, at) => isSaid(at)))
      save.mutate(answers.map((line, at) => (isSaid(at) ? `${open.get(at) ?? ''}: ${(said[at] ?? '').trim()}` : line)))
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
