// A machine is reported lost, which can be taken back, and then cut off, which can't.
import { Button } from '@mantine/core'
import { useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../base/api/queries'
import type { Revoked } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { CutForm } from '../province/CutForm'
import { Dialog } from '../../base/ui/Dialog'
import { Note } from '../../base/ui/Note'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { useChange } from './useOffices'
import { type OfficeMachine, watchCalls } from './calls'
import { provinceTexts } from '../province/texts'
import { watchTexts } from './texts'

export function ReportLost({ machine }: { machine: OfficeMachine }) {
  const { t } = useWords(watchTexts)
  const api = useApi(watchCalls)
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
  const { t } = useWords(provinceTexts)
  const client = useQueryClient()
  const [done, setDone] = useState<Revoked | null>(null)
  const cut = (revoked: Revoked) => {
    setDone(revoked)
    void client.invalidateQueries({ queryKey: ['offices'] })
  }
  return (
    <Dialog onClose={close} title={t('lost.title', { name: machine.name })}>
      {done === null ? (
        <CutForm machine={machine} done={cut} cancel={close} />
      ) : (
        <Note tone={done.office_key ? 'wait' : 'plain'} title={t('lost.done', done)} alert>
          {done.office_key && t('lost.key')}
        </Note>
      )}
    </Dialog>
  )
}
