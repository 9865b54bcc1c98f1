// Takes over a register on paper: its count goes on here.
import { TextInput } from '@mantine/core'
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../../../base/api/queries'
import { useWords } from '../../../../base/i18n'
import { FormDialog } from '../../../../base/ui/Form'
import { onlyDigits } from './count'
import { copiesCalls } from './calls'
import { copiesTexts } from './texts'

type Props = { close: () => void; collection: string; count: number }

export function CountDialog({ close, collection, count }: Props) {
  const { t } = useWords(copiesTexts)
  const api = useApi(copiesCalls)
  const client = useQueryClient()
  const [typed, setTyped] = useState(String(count))
  const save = useMutation({
    mutationFn: () => api.countOn(collection, Number(typed)),
    onSuccess: (next) => {
      client.setQueryData(['records', collection, 'next'], next)
      close()
    },
  })
  return (
    <FormDialog
      title={t('copies.countTitle')}
      onClose={close}
      onSubmit={() => save.mutate()}
      mutation={save}
      disabled={Number(typed) < 1}
    >
      <TextInput
        label={t('copies.number')}
        description={t('copies.countHint')}
        inputMode="numeric"
        autoComplete="off"
        data-autofocus
        value={typed}
        onFocus={(event) => event.currentTarget.select()}
        onChange={(event) => setTyped(onlyDigits(event.currentTarget.value, 7))}
      />
    </FormDialog>
  )
}
