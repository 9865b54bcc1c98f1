// A leader gives a late dossier the first deadline that its procedure's term allows.
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { useAcceptRecord, useApi } from '../../base/api/queries'
import type { Rec } from '../../base/api/types'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { FormDialog } from '../../base/ui/Form'
import { ReasonInput } from './ReasonQuestion'
import { recordTexts } from './texts'

export function FirstDueDialog({ record, dueMs, close }: { record: Rec; dueMs: number; close: () => void }) {
  const { t } = useWords(recordTexts)
  const api = useApi()
  const accept = useAcceptRecord()
  const [reason, setReason] = useState('')
  const [tried, setTried] = useState(false)
  const values = { HenTraLanDau: new Date(dueMs).toISOString() }
  const save = useMutation({
    mutationFn: () => api.change(record.collection, record.id, { version: record.version, values, reason }),
    onSuccess: (saved) => {
      accept(saved)
      close()
    },
  })
  return (
    <FormDialog
      title={t('correction.byTerm')}
      submitLabel={t('correction.save')}
      mutation={save}
      onClose={close}
      onSubmit={() => (reason.trim() === '' ? setTried(true) : save.mutate())}
    >
      <p>{t('correction.firstDue', { at: showMoment(dueMs) })}</p>
      <ReasonInput value={reason} set={setReason} tried={tried} />
    </FormDialog>
  )
}
