// The office's machines, and what opens the data of this one.
import { Select } from '@mantine/core'
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { asProblem } from '../../base/api/problem'
import { useApi } from '../../base/api/queries'
import type { CoveredDevice, MachineAttendance } from '../../base/api/types'
import { showMoment } from '../../base/format/time'
import { useWords, type Translate } from '../../base/i18n'
import { roleText } from '../../feature/network/role'
import { LostReportDialog } from '../../privacy/LostReport'
import { privacyTexts } from '../../privacy/texts'
import { MoreMenu } from '../../base/ui/MoreMenu'
import { ReplaceAtOffice } from '../../peers/joining/replace/AtOffice'
import { Table, type Column } from '../../base/ui/Table'
import { AddMachine } from '../../peers/joining/officejoin/AddMachine'
import { UnheardNote, UseButton, UseDialog, useAttendance } from '../heartbeat/lastseen/Attendance'
import { attendanceTexts } from '../heartbeat/lastseen/texts'
import { FirewallNote } from '../../peers/discovery/FirewallNote'
import { OpenPage } from './OpenPage'
import { Part } from '../../base/ui/Part'
import { useSetting } from '../../base/api/settings'
import { machinesCalls } from './calls'
import { networkTexts } from '../../feature/network/texts'
import { watchTexts } from '../../server/monitor/texts'
import { machinesTexts } from './texts'

export function MachinesPage() {
  const { t } = useWords(networkTexts, machinesTexts, watchTexts)
  const { data, error } = useSetting(machinesCalls, 'machines')
  const [lost, setLost] = useState<CoveredDevice | null>(null)
  const attendance = useAttendance()
  const attending = ({ device }: CoveredDevice) => attendance.find((machine) => machine.device === device)
  // Nothing has come from these, not even a certificate, so they can only be marked as not in use.
  const unlisted = attendance.filter(({ device }) => !data?.some((listed) => listed.device === device)).map(rowOf)
  const taken = data?.map(({ digit }) => digit ?? 0) ?? []
  const columns: Column<CoveredDevice>[] = [
    {
      id: 'name',
      header: t('care.machine'),
      width: '27%',
      value: ({ name }) => name,
      detail: ({ role, lost }) => roleText(role, lost !== undefined, t),
    },
    {
      id: 'digit',
      header: t('care.firstDigit'),
      cell: (machine) =>
        machine.role !== 'province' &&
        machine.lost === undefined &&
        !unlisted.includes(machine) && <DigitChoice machine={machine} taken={taken} />,
    },
    {
      id: 'contact',
      header: t('kpi.lastHeard'),
      value: (machine) => heardText(machine, attending(machine), t),
      detail: (machine) => stateText(attending(machine), t),
    },
    {
      id: 'open',
      header: '',
      kind: 'actions',
      cell: (machine) =>
        unlisted.includes(machine) ? (
          <UseButton machine={attending(machine)} />
        ) : (
          !machine.self && (
            <Actions machine={machine} attendance={attending(machine)} replace={() => setLost(machine)} />
          )
        ),
    },
  ]
  return (
    <Part title={t('settings.machines')} hint={t('settings.machinesHint')} action={<AddMachine />}>
      <FirewallNote />
      <UnheardNote />
      {lost !== null && <ReplaceAtOffice machine={lost} close={() => setLost(null)} />}
      <Table
        label={t('settings.machines')}
        columns={columns}
        rows={data && [...data, ...unlisted]}
        error={error}
        rowKey={({ device }) => device}
        rowProps={({ device, lost }) => ({ 'data-machine': device, tone: lost && 'muted' })}
        footer={t('care.digitHow')}
      />
    </Part>
  )
}

type ActionsProps = { machine: CoveredDevice; attendance: MachineAttendance | undefined; replace: () => void }

function Actions({ machine, attendance, replace }: ActionsProps) {
  const { t } = useWords(machinesTexts, watchTexts, attendanceTexts, privacyTexts)
  const [marking, setMarking] = useState<MachineAttendance | null>(null)
  const [reporting, setReporting] = useState(false)
  const isOwn = machine.role !== 'province'
  const actions = [
    attendance?.main === false && {
      label: t(attendance.not_in_use ? 'attendance.unmark' : 'attendance.mark'),
      run: () => setMarking(attendance),
    },
    isOwn && { label: t('privacy.report'), run: () => setReporting(true) },
    isOwn && { label: t('replace.open'), run: replace },
  ]
  return (
    <>
      {machine.lost === undefined && <OpenPage machine={machine} />}
      <MoreMenu actions={actions.filter((action) => action !== false)} />
      {marking !== null && <UseDialog machine={marking} close={() => setMarking(null)} />}
      {reporting && <LostReportDialog device={machine.device} close={() => setReporting(false)} />}
    </>
  )
}

function rowOf({ device, name }: MachineAttendance): CoveredDevice {
  return { device, name, role: 'laptop', self: false, entries: 0, last_heard_ms: null, newest_entry_ms: null }
}

function stateText(machine: MachineAttendance | undefined, t: Translate<typeof machinesTexts>): string | false {
  if (machine?.not_in_use === true) return t('attendance.notInUse')
  return machine?.unheard_ms !== undefined && t('attendance.unheard')
}

function heardText(
  machine: CoveredDevice,
  attendance: MachineAttendance | undefined,
  t: Translate<typeof machinesTexts>,
): string {
  const { self, lost } = machine
  const heard = attendance?.last_ms ?? machine.last_heard_ms
  if (lost !== undefined) {
    const values = { at: showMoment(lost.at_ms), reason: lost.reason }
    if (lost.blocked === true) return t(lost.reason === '' ? 'block.was' : 'block.wasWhy', values)
    return t(lost.reason === '' ? 'care.lost' : 'care.lostWhy', values)
  }
  if (self) return t('kpi.self')
  return heard === null ? t('kpi.neverHeard') : showMoment(heard)
}

/** The digit with which a machine's numbers begin, so that it gives them without asking another one. */
function DigitChoice({ machine, taken }: { machine: CoveredDevice; taken: number[] }) {
  const { t } = useWords(machinesTexts)
  const api = useApi(machinesCalls)
  const cache = useQueryClient()
  const give = useMutation({
    mutationFn: (digit: number) => api.giveDigit(machine.device, digit),
    onSuccess: (all) => cache.setQueryData(['office', 'machines'], all),
  })
  const free = [1, 2, 3, 4, 5, 6, 7, 8, 9].filter((digit) => digit === machine.digit || !taken.includes(digit))
  return (
    <Select
      w={110}
      aria-label={t('care.digit', { name: machine.name })}
      data={[
        { value: '0', label: t('care.noDigit') },
        ...free.map((digit) => ({ value: String(digit), label: String(digit) })),
      ]}
      value={String(machine.digit ?? 0)}
      allowDeselect={false}
      disabled={give.isPending}
      error={give.isError && asProblem(give.error).message}
      onChange={(digit) => give.mutate(Number(digit ?? 0))}
    />
  )
}
