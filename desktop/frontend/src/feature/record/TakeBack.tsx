// Taking back a record's last step, in any register. The reason stays in the history.
import { TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { useAcceptRecord, useApi } from '../../base/api/queries'
import type { Rec } from '../../base/api/types'
import { useKeptText } from '../../base/drafts/useKeptDraft'
import { useNotice } from '../../base/ui/notices'
import { showMoment } from '../../base/format/time'
import { pick, useWords } from '../../base/i18n'
import { FormDialog } from '../../base/ui/Form'
import { takeBackTitle } from './said'
import { recordTexts } from './texts'

type Last = NonNullable<Rec['take_back']>

/** `title` is null if the officer has no step to take back. `dialog` has to be drawn. */
export function useTakeBack(record: Rec) {
  const { t, language } = useWords(recordTexts)
  // The dialog keeps to the step that it was opened for, even if a colleague takes another one meanwhile.
  const [chosen, setChosen] = useState<Last | null>(null)
  const last = record.take_back
  return {
    title: last === undefined ? null : takeBackTitle(last.step, t, language),
    ask: () => setChosen(last ?? null),
    dialog: chosen && <TakeBackDialog record={record} last={chosen} close={() => setChosen(null)} />,
  }
}

function TakeBackDialog({ record, last: { id, step }, close }: { record: Rec; last: Last; close: () => void }) {
  const { t, language } = useWords(recordTexts)
  const api = useApi()
  const accept = useAcceptRecord()
  const notice = useNotice()
  const title = takeBackTitle(step, t, language)
  const [reason, setReason, draft] = useKeptText({
    name: `take-back.${record.id}.${id}`,
    register: record.collection,
    title,
  })
  const [status] = useState(record.task?.status) // What the step led to, whatever a colleague does meanwhile.
  const [tried, setTried] = useState(false)
  const takeBack = useMutation({
    mutationFn: () => api.takeBack(record.collection, record.id, { step: id, reason }),
    onSuccess: (saved) => {
      draft.saved()
      accept(saved)
      notice(t('takeBack.done'), t('record.saved'))
      close()
    },
  })
  const given = reason.trim() !== ''
  return (
    <FormDialog
      title={title}
      draft={draft}
      onClose={close}
      onSubmit={() => (given ? takeBack.mutate() : setTried(true))}
      mutation={takeBack}
      submitLabel={t('takeBack.submit')}
    >
      {step.move === '' && (
        <b>{status ? t('status.to', { status: pick(status, language) }) : pick(step.label, language)}</b>
      )}
      <p>{t('takeBack.explain', { who: step.officer, at: showMoment(step.at_ms) })}</p>
      {record.printed?.some(({ at_ms }) => at_ms > step.at_ms - 1000) === true && <p>{t('takeBack.slip')}</p>}
      <TextInput
        data-autofocus
        name="reason"
        label={t('takeBack.reason')}
        withAsterisk
        maxLength={500}
        autoComplete="off"
        value={reason}
        error={tried && !given ? t('takeBack.needsReason') : undefined}
        onChange={(event) => setReason(event.currentTarget.value)}
      />
    </FormDialog>
  )
}
