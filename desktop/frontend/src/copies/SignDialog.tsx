// The register names who has signed: said once for all copies that come back from the signature.
import { Button, Checkbox, Modal, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState, type SyntheticEvent } from 'react'
import { useAcceptRecord, useApi } from '../api/queries'
import type { Collection, Rec } from '../api/types'
import { useWords } from '../i18n'
import dialog from '../ui/dialog.module.css'
import { ProblemNote } from '../ui/ProblemNote'
import css from './copies.module.css'
import { shortNumber, type CopiesFields } from './count'

type Props = {
  opened: boolean
  close: () => void
  collection: Collection
  fields: CopiesFields
  waiting: Rec[]
  usual: string
}

export function SignDialog({ opened, close, ...form }: Props) {
  const { t } = useWords()
  return (
    <Modal
      opened={opened}
      onClose={close}
      title={t('copies.signTitle')}
      closeButtonProps={{ 'aria-label': t('app.close') }}
    >
      <Form {...form} close={close} />
    </Modal>
  )
}

function Form({ close, collection, fields, waiting, usual }: Omit<Props, 'opened'>) {
  const { t, language } = useWords()
  const api = useApi()
  const accept = useAcceptRecord()
  const [signer, setSigner] = useState(usual)
  const [left, setLeft] = useState<string[]>([])
  const signed = waiting.filter(({ id }) => !left.includes(id))
  const save = useMutation({
    mutationFn: async () => {
      for (const { id, version } of signed)
        accept(await api.change(collection.id, id, { version, values: { [fields.signer]: signer.trim() } }))
    },
    onSuccess: close,
  })
  const submit = (event: SyntheticEvent) => {
    event.preventDefault()
    if (signer.trim() !== '' && signed.length > 0 && !save.isPending) save.mutate()
  }
  return (
    <form onSubmit={submit} className={dialog.fields} noValidate>
      {save.isError && <ProblemNote error={save.error} title={t('problem.notSaved')} />}
      <TextInput
        label={t('copies.signName')}
        autoComplete="off"
        data-autofocus
        value={signer}
        onFocus={(event) => event.currentTarget.select()}
        onChange={(event) => setSigner(event.currentTarget.value)}
      />
      <Checkbox.Group
        label={t('copies.signThese')}
        value={signed.map(({ id }) => id)}
        onChange={(ids) => setLeft(waiting.map(({ id }) => id).filter((id) => !ids.includes(id)))}
      >
        <div className={css.signed}>
          {waiting.map(({ id, values }) => (
            <Checkbox
              key={id}
              value={id}
              size="xs"
              label={`${shortNumber(values[collection.code ?? ''], language)} · ${String(values[fields.name])} · ${String(values[fields.paper])}`}
            />
          ))}
        </div>
      </Checkbox.Group>
      <div className={dialog.buttons}>
        <Button type="submit" disabled={signer.trim() === '' || signed.length === 0}>
          {t('copies.signDo')} ({signed.length})
        </Button>
      </div>
    </form>
  )
}
