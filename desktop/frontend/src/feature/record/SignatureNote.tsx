// Points out that a record differs from what was signed, as it does after a change that has arrived by sync.
import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useAcceptRecord, useApi } from '../../base/api/queries'
import type { Rec } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { OutstandingItem } from './Outstanding'
import { recordTexts } from './texts'

const afterHandOver = 'changed-after-hand-over'

const signatureFlag = (record: Rec) =>
  record.flags.find(({ check }) => check === 'changed-after-signing' || check === afterHandOver)

export function SignatureNote({ record, readOnly }: { record: Rec; readOnly: boolean }) {
  const { t, label } = useWords(recordTexts)
  const api = useApi()
  const accept = useAcceptRecord()
  // Saving the new values as they are sends the record back for signature.
  const keepValues = useMutation({
    mutationFn: (fields: string[]) =>
      api.change(record.collection, record.id, {
        version: record.version,
        values: Object.fromEntries(fields.map((name) => [name, record.values[name] ?? null])),
        keep_signature: false,
      }),
    onSuccess: accept,
  })
  const flag = signatureFlag(record)
  if (flag === undefined) return null
  const isFinal = flag.check === afterHandOver
  const submit = !readOnly && !isFinal && (
    <Button variant="default" disabled={keepValues.isPending} onClick={() => keepValues.mutate(flag.fields)}>
      {t('signed.submit')}
    </Button>
  )
  return (
    <>
      <OutstandingItem title={label(flag.message)} action={submit} />
      <OutstandingItem>{t(isFinal ? 'signed.handedOverHint' : 'signed.hint')}</OutstandingItem>
      {keepValues.isError && <ProblemNote error={keepValues.error} title={t('problem.notSaved')} />}
    </>
  )
}
