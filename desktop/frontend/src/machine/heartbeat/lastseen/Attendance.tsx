// The office's machines that haven't been heard for longer than usual, and the mark for a spare PC.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useRights, useWrite } from '../../../base/api/queries'
import type { MachineAttendance } from '../../../base/api/types'
import { showDay } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Alert } from '../../../base/ui/alerts'
import { FormDialog } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { Link, paths } from '../../../base/ui/router'
import { attendanceCalls } from './calls'
import { attendanceTexts } from './texts'

const refreshMs = 60_000

/** Empty until the node has answered, and for an officer who doesn't manage the office. */
export function useAttendance(): MachineAttendance[] {
  const api = useApi(attendanceCalls)
  const enabled = useRights().may('manage')
  const queryKey = ['office', 'attendance']
  return useQuery({ queryKey, queryFn: api.attendance, refetchInterval: refreshMs, enabled }).data ?? []
}

const useUnheard = () => useAttendance().filter((machine) => machine.unheard_ms !== undefined)

function Sentences({ machines }: { machines: MachineAttendance[] }) {
  const { t } = useWords(attendanceTexts)
  return machines.map(({ device, name, last_ms: last }) => (
    <p key={device}>
      {last === undefined ? t('attendance.never', { name }) : t('attendance.since', { name, day: showDay(last) })}
    </p>
  ))
}

export function UnheardAlert() {
  const { t } = useWords(attendanceTexts)
  const unheard = useUnheard()
  if (unheard.length === 0) return null
  return (
    <Alert tone="wait">
      <Sentences machines={unheard} />
      <p>
        <Link to={paths.setting('machines')}>{t('attendance.open')}</Link>
      </p>
    </Alert>
  )
}

export function UnheardNote() {
  const { t } = useWords(attendanceTexts)
  const unheard = useUnheard()
  if (unheard.length === 0) return null
  return (
    <Note tone="wait">
      <Sentences machines={unheard} />
      <p>
        {t('attendance.advice')} {unheard.some(({ main }) => !main) && t('attendance.adviceSpare')}
      </p>
    </Note>
  )
}

/** Marks a PC as not in use, or takes that back. */
export function UseButton({ machine }: { machine: MachineAttendance | undefined }) {
  const { t } = useWords(attendanceTexts)
  const [opened, setOpened] = useState<MachineAttendance | null>(null)
  if (machine === undefined || machine.main) return null
  const label = t(machine.not_in_use ? 'attendance.unmark' : 'attendance.mark')
  return (
    <>
      <Button variant="default" aria-label={`${label} ${machine.name}`} onClick={() => setOpened(machine)}>
        {label}
      </Button>
      {opened !== null && <UseDialog machine={opened} close={() => setOpened(null)} />}
    </>
  )
}

export function UseDialog({ machine, close }: { machine: MachineAttendance; close: () => void }) {
  const { t } = useWords(attendanceTexts)
  const api = useApi(attendanceCalls)
  const save = useWrite(['office'], () => api.setMachineUse(machine.device, machine.not_in_use), { onSuccess: close })
  const step = machine.not_in_use ? 'unmark' : 'mark'
  return (
    <FormDialog
      title={t(`attendance.${step}Title`, { name: machine.name })}
      submitLabel={t(`attendance.${step}Submit`)}
      mutation={save}
      onSubmit={() => save.mutate()}
      onClose={close}
    >
      <p>{t(`attendance.${step}Effect`)}</p>
      {step === 'mark' && <p>{t('attendance.markWarning')}</p>}
    </FormDialog>
  )
}
