// What the reception left for later: what is still to be asked of the citizen, answered where it stands.
import { Button, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { useAcceptRecord, useApi } from '../api/queries'
import type { Rec } from '../api/types'
import { useNotice } from '../app/notices'
import { useWords } from '../i18n'
import { fields, leftForLater } from '../reception/state'
import { ProblemNote } from '../ui/ProblemNote'
import css from './record.module.css'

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
    if (answers.some((_, at) => isSaid(at)) && !save.isPending)
      save.mutate(answers.map((line, at) => (isSaid(at) ? `${open.get(at) ?? ''}: ${(said[at] ?? '').trim()}` : line)))
  }
  return (
    <form
      className={css.section}
      aria-label={t('reception.stillOpen')}
      data-open-questions={open.size}
      onSubmit={(event) => {
        event.preventDefault()
        submit()
      }}
    >
      <h2>{t('reception.stillOpen')}</h2>
      {save.isError && <ProblemNote error={save.error} title={t('problem.notSaved')} />}
      <div className={css.grid}>
        {Array.from(open, ([at, question]) => (
          <TextInput
            key={at}
            label={question}
            autoComplete="off"
            value={said[at] ?? ''}
            onChange={(e) => setSaid({ ...said, [at]: e.currentTarget.value })}
          />
        ))}
      </div>
      <div className={css.answer}>
        <Button type="submit" variant="default" size="compact-sm">
          {t('reception.answer')}
        </Button>
      </div>
    </form>
  )
}
