// The register names who has signed: said once for all copies that come back from the signature.
import { Checkbox, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { useAcceptRecord, useApi } from '../../../../base/api/queries'
import type { Collection, Rec } from '../../../../base/api/types'
import { useWords } from '../../../../base/i18n'
import { FormDialog } from '../../../../base/ui/Form'
import css from './copies.module.css'
import { shortNumber, type CopiesFields } from './count'
import { copiesTexts } from './texts'

type Props = {
  close: () => void
  collection: Collection
  fields: CopiesFields
  waiting: Rec[]
  usual: string
}

export function SignDialog({ close, collection, fields, waiting, usual }: Props) {
  const { t, language } = useWords(copiesTexts)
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
  return (
    <FormDialog
      title={t('copies.signTitle')}
      onClose={close}
      onSubmit={() => save.mutate()}
      mutation={save}
      disabled={signer.trim() === '' || signed.length === 0}
    >
      <TextInput
        label={t('copies.signName')}
        autoComplete="off"
        data-autofocus
        value={signer}
        onFocus={(event) => event.currentTarget.select()}
        onChange={(event) => setSigner(event.currentTarget.value)}
      />
      <Checkbox.Group
        label={`${t('copies.signThese')} (${signed.length})`}
        value={signed.map(({ id }) => id)}
        onChange={(ids) => setLeft(waiting.map(({ id }) => id).filter((id) => !ids.includes(id)))}
      >
        <div className={css.signed}>
          {waiting.map(({ id, values }) => (
            <Checkbox
              key={id}
              value={id}
              label={[
                shortNumber(values[collection.code ?? ''], language),
                values[fields.name],
                values[fields.paper],
              ].join(' · ')}
            />
          ))}
        </div>
      </Checkbox.Group>
    </FormDialog>
  )
}
