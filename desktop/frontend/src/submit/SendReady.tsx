// Above the dossiers that wait for an official code: sends those of the list that are ready and were never sent.
import { Button, Modal } from '@mantine/core'
import { useState } from 'react'
import type { Task } from '../api/types'
import { useWords } from '../i18n'
import dialog from '../ui/dialog.module.css'
import { ProblemNote } from '../ui/ProblemNote'
import { usePrepare } from './state'

export function SendReady({ tasks }: { tasks: Task[] }) {
  const { t } = useWords()
  // Those that she was asked about: what arrives meanwhile doesn't go with them.
  const [ids, setIds] = useState<string[] | null>(null)
  const close = () => setIds(null)
  const prepare = usePrepare(close)
  const ready = tasks
    .filter(({ submission }) => submission?.sendable === true && submission.at_ms === undefined)
    .map(({ id }) => id)
  return (
    <>
      {ready.length > 0 && (
        <Button size="sm" onClick={() => setIds(ready)}>
          {t('submit.sendReady', { n: ready.length })}
        </Button>
      )}
      <Modal
        opened={ids !== null}
        onClose={close}
        title={t('submit.sendReady', { n: ids?.length ?? 0 })}
        closeButtonProps={{ 'aria-label': t('app.close') }}
      >
        <div className={dialog.words}>
          <p>{t('submit.sendReadyAsk')}</p>
        </div>
        {prepare.isError && <ProblemNote error={prepare.error} />}
        <div className={dialog.buttons}>
          <Button variant="default" onClick={close} data-autofocus>
            {t('submit.notNow')}
          </Button>
          <Button loading={prepare.isPending} onClick={() => prepare.mutate({ ids: ids ?? [] })}>
            {t('submit.send')}
          </Button>
        </div>
      </Modal>
    </>
  )
}
