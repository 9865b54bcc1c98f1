// Takes over a register on paper: its count goes on here.
import { Button, Modal, TextInput } from '@mantine/core'
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState, type SyntheticEvent } from 'react'
import { useApi } from '../api/queries'
import { useWords } from '../i18n'
import dialog from '../ui/dialog.module.css'
import { ProblemNote } from '../ui/ProblemNote'
import { onlyDigits } from './count'

type Props = { opened: boolean; close: () => void; collection: string; count: number }

export function CountDialog({ opened, close, ...form }: Props) {
  const { t } = useWords()
  return (
    <Modal
      opened={opened}
      onClose={close}
      title={t('copies.countTitle')}
      closeButtonProps={{ 'aria-label': t('app.close') }}
    >
      <Form {...form} close={close} />
    </Modal>
  )
}

function Form({ close, collection, count }: Omit<Props, 'opened'>) {
  const { t } = useWords()
  const api = useApi()
  const client = useQueryClient()
  const [typed, setTyped] = useState(String(count))
  const save = useMutation({
    mutationFn: () => api.countOn(collection, Number(typed)),
    onSuccess: (next) => {
      client.setQueryData(['records', collection, 'next'], next)
      close()
    },
  })
  const submit = (event: SyntheticEvent) => {
    event.preventDefault()
    if (Number(typed) > 0 && !save.isPending) save.mutate()
  }
  return (
    <form onSubmit={submit} className={dialog.fields} noValidate>
      {save.isError && <ProblemNote error={save.error} title={t('problem.notSaved')} />}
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
      <div className={dialog.buttons}>
        <Button type="submit">{t('copies.countDo')}</Button>
      </div>
    </form>
  )
}
