// The guide at the province, which revokes the machine and prints the new letter right in its steps.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { useApi, useWrite } from '../../../base/api/queries'
import type { ProvinceMachine, Revoked } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { CutForm } from '../../../server/province/CutForm'
import { machineName } from '../../../server/province/machineName'
import { printHtml } from '../../../base/ui/print'
import { Note } from '../../../base/ui/Note'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { ReplaceDialog } from './Guide'
import { provinceCalls } from '../../../server/province/calls'
import { provinceTexts } from '../../../server/province/texts'

const letterDays = 30

export function ReplaceAtProvince({ machine, close }: { machine: ProvinceMachine; close: () => void }) {
  const { t } = useWords(provinceTexts)
  const api = useApi(provinceCalls)
  const [done, setDone] = useState<Revoked | null>(null)
  const [retiring, setRetiring] = useState(false)
  const communes = [machine.commune ?? '']
  const letter = useWrite(
    ['province'],
    async () => api.letters((await api.invite({ communes, days: letterDays })).communes),
    { onSuccess: ({ html }) => printHtml(html) },
  )
  const revoke =
    done === null ? (
      <CutForm machine={machine} done={setDone} />
    ) : (
      <Note tone="plain" title={t('lost.done', done)} alert />
    )
  const retire = (
    <Button variant="default" onClick={() => setRetiring(true)}>
      {t('lost.cut')}
    </Button>
  )
  const print = (
    <>
      {letter.isError && <ProblemNote error={letter.error} />}
      <Button variant="default" disabled={letter.isPending} onClick={() => letter.mutate()}>
        {t('invite.lostMake')}
      </Button>
    </>
  )
  return (
    <ReplaceDialog
      joined
      name={machineName(machine, t)}
      main={machine.main === true}
      revoked={machine.cut !== null}
      controls={{ revoke, retire: retiring ? revoke : retire, letter: print }}
      hasRevoked={done !== null}
      close={close}
    />
  )
}
