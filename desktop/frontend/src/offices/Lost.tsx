// A machine is reported lost, which can be taken back, and then cut off, which can't.
import { Button, Modal } from '@mantine/core'
import { useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../api/queries'
import type { OfficeMachine, Revoked } from '../api/types'
import { useWords } from '../i18n'
import { CutForm } from '../province/LostPage'
import { Note } from '../ui/Note'
import { ProblemNote } from '../ui/ProblemNote'
import { useChange } from './useOffices'

export function ReportLost({ machine }: { machine: OfficeMachine }) {
  const { t } = useWords()
  const api = useApi()
  const report = useChange((lost: boolean) => api.reportLost(machine.device, lost))
  return (
    <>
      {report.isError && <ProblemNote error={report.error} />}
      <Button size="compact-sm" variant="subtle" ml="auto" onClick={() => report.mutate(!machine.lost)}>
        {t(machine.lost ? 'watch.found' : 'watch.reportLost')}
      </Button>
    </>
  )
}

export type Lost = { device: string; name: string }

/** Stays open after the cut, to say what follows from it. */
export function CutDialog({ machine, close }: { machine: Lost; close: () => void }) {
  const { t } = useWords()
  const client = useQueryClient()
  const [done, setDone] = useState<Revoked | null>(null)
  const cut = (revoked: Revoked) => {
    setDone(revoked)
    void client.invalidateQueries({ queryKey: ['offices'] })
  }
  return (
    <Modal
      opened
      onClose={close}
      title={t('lost.title', { name: machine.name })}
      closeButtonProps={{ 'aria-label': t('app.close') }}
    >
      {done === null ? (
        <CutForm machine={machine} done={cut} />
      ) : (
        <Note tone={done.office_key ? 'wait' : 'plain'} title={t('lost.done', done)} alert>
          {done.office_key && t('lost.key')}
        </Note>
      )}
    </Modal>
  )
}
