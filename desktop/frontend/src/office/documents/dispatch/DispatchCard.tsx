// On an issued document's page: sending it to other offices, and where it was sent.
import { Button, Checkbox, Stack } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useWrite } from '../../../base/api/queries'
import type { Rec } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { FormDialog } from '../../../base/ui/Form'
import { ManyChoices } from '../../../base/ui/ManyChoices'
import { useNotice } from '../../../base/ui/notices'
import { Card } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Addressees } from './Addressees'
import { dispatchKey } from './queries'
import { type DispatchStatus, dispatchCalls } from './calls'
import { networkTexts } from '../../../feature/network/texts'
import { dispatchTexts } from './texts'

export function DispatchCard({ record, readOnly }: { record: Rec; readOnly: boolean }) {
  const { t } = useWords(dispatchTexts)
  const api = useApi(dispatchCalls)
  const [sending, setSending] = useState(false)
  const { data: status, error } = useQuery({
    queryKey: [...dispatchKey, record.id, record.version],
    queryFn: () => api.dispatchStatus(record.id),
    placeholderData: (earlier) => earlier,
  })
  if (status === undefined) return error !== null && <ProblemNote error={error} title={t('dispatch.title')} />
  const maySend = !readOnly && status.choices.length > 0
  if (!maySend && status.addressees.length === 0) return null
  const hasFiles = (record.files?.length ?? 0) > 0
  const owesReply = status.choices.some(({ code }) => code === status.answers)
  const button = maySend && hasFiles && (
    <Button variant={owesReply ? 'filled' : 'default'} onClick={() => setSending(true)}>
      {t(owesReply ? 'dispatch.reply' : 'dispatch.open')}
    </Button>
  )
  return (
    <Card title={t('dispatch.title')} aria-label={t('dispatch.title')} aside={button}>
      {status.addressees.length > 0 && <Addressees addressees={status.addressees} />}
      {status.addressees.length === 0 && t(hasFiles ? 'dispatch.notOfficial' : 'dispatch.needsFile')}
      {sending && <SendDialog record={record} status={status} onClose={() => setSending(false)} />}
    </Card>
  )
}

/** A Word file is mostly the draft, so it is proposed only if there is nothing else. */
function proposedFiles({ files = [] }: Rec): string[] {
  const signed = files.filter(({ name }) => !/\.docx?$/i.test(name))
  return (signed.length > 0 ? signed : files).map(({ hash }) => hash)
}

function SendDialog({ record, status, onClose }: { record: Rec; status: DispatchStatus; onClose: () => void }) {
  const { t } = useWords(networkTexts, dispatchTexts)
  const api = useApi(dispatchCalls)
  const notice = useNotice()
  const [to, setTo] = useState(status.choices.map(({ code }) => code).filter((code) => code === status.answers))
  const [files, setFiles] = useState(proposedFiles(record))
  const send = useWrite(dispatchKey, () => api.dispatch(record.id, { to, files }), {
    onSuccess: () => {
      notice(t('dispatch.sent'), t('dispatch.sentHint'))
      onClose()
    },
  })
  return (
    <FormDialog
      title={t('dispatch.title')}
      submitLabel={t('dispatch.send')}
      disabled={to.length === 0 || files.length === 0}
      mutation={send}
      onSubmit={() => send.mutate()}
      onClose={onClose}
    >
      <ManyChoices
        label={t('dispatch.to')}
        placeholder={t('picker.type')}
        nothingFoundMessage={t('picker.nothing')}
        data={status.choices.map(({ code, name }) => ({ value: code, label: name }))}
        value={to}
        onChange={setTo}
        hidePickedOptions
        openOnFocus={false}
        data-autofocus
      />
      <Checkbox.Group label={t('dispatch.files')} value={files} onChange={setFiles}>
        <Stack gap="xs" mt="xs">
          {record.files?.map(({ hash, name }) => (
            <Checkbox key={hash} value={hash} label={name} />
          ))}
        </Stack>
      </Checkbox.Group>
      <p>
        {t('dispatch.provinceReads')} {t('dispatch.notOfficial')}
      </p>
    </FormDialog>
  )
}
