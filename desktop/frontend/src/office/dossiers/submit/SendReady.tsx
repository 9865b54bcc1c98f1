// Above the dossiers that wait for an official code: sends those of the list that are ready and were never sent.
import { Button } from '@mantine/core'
import { useState } from 'react'
import type { Task } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { FormDialog } from '../../../base/ui/Form'
import { usePrepare } from './state'
import { submitFirstTexts } from './texts.first'

export function SendReady({ tasks }: { tasks: Task[] }) {
  const { t } = useWords(submitFirstTexts)
  // Those that she was asked about: what arrives meanwhile doesn't go with them.
  const [ids, setIds] = useState<string[] | null>(null)
  const close = () => setIds(null)
  const prepare = usePrepare(close)
  const ready = tasks
    .filter(({ submission }) => submission?.sendable === true && submission.at_ms === undefined)
    .map(({ id }) => id)
  return (
    <>
      {ready.length > 0 && <Button onClick={() => setIds(ready)}>{t('submit.sendReady', { n: ready.length })}</Button>}
      <FormDialog
        opened={ids !== null}
        onClose={close}
        title={t('submit.sendReady', { n: ids?.length ?? 0 })}
        onSubmit={() => prepare.mutate({ ids: ids ?? [] })}
        mutation={prepare}
        submitLabel={t('submit.send')}
      >
        <p>{t('submit.sendReadyAsk')}</p>
      </FormDialog>
    </>
  )
}
