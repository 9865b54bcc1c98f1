// The office's machines, and what opens the data of this one.
import { Select } from '@mantine/core'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { asProblem } from '../api/problem'
import { useApi } from '../api/queries'
import type { CoveredDevice } from '../api/types'
import { showMoment } from '../format/time'
import { pick, useWords, type Translate } from '../i18n'
import node from '../node/node.module.css'
import { roleText } from '../node/role'
import { ProblemNote } from '../ui/ProblemNote'
import { AddMachine } from './AddMachine'
import { FirewallNote } from './FirewallNote'
import { OpenPage } from './OpenPage'
import { Part } from './Part'
import css from './settings.module.css'

export function MachinesPage() {
  const { t } = useWords()
  const api = useApi()
  const machines = useQuery({ queryKey: ['office', 'machines'], queryFn: api.machines })
  return (
    <Part title={t('settings.machines')} hint={t('settings.machinesHint')} action={<AddMachine />}>
      {machines.isError && <ProblemNote error={machines.error} />}
      <FirewallNote />
      <table className={node.table}>
        <tbody>
          {machines.data?.map((machine) => (
            <tr key={machine.device} data-machine={machine.device}>
              <th scope="row">
                {machine.name}
                <small>{roleText(machine.role, t)}</small>
              </th>
              <td>
                {machine.role !== 'province' && machine.lost === undefined && (
                  <DigitChoice machine={machine} taken={machines.data.map(({ digit }) => digit ?? 0)} />
                )}
              </td>
              <td>{heardText(machine, t)}</td>
              <td>{!machine.self && machine.lost === undefined && <OpenPage machine={machine} />}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className={css.gone}>{t('care.digitHow')}</p>
    </Part>
  )
}

function heardText({ self, lost, last_heard_ms: heard }: CoveredDevice, t: Translate): string {
  if (lost !== undefined)
    return t(lost.reason === '' ? 'care.lost' : 'care.lostWhy', { at: showMoment(lost.at_ms), reason: lost.reason })
  if (self) return t('kpi.self')
  return heard === null ? t('kpi.neverHeard') : `${t('kpi.lastHeard')}: ${showMoment(heard)}`
}

/** The digit with which a machine's numbers begin, so that it gives them without asking another one. */
function DigitChoice({ machine, taken }: { machine: CoveredDevice; taken: number[] }) {
  const { t } = useWords()
  const api = useApi()
  const cache = useQueryClient()
  const give = useMutation({
    mutationFn: (digit: number) => api.giveDigit(machine.device, digit),
    onSuccess: (all) => cache.setQueryData(['office', 'machines'], all),
  })
  const free = [1, 2, 3, 4, 5, 6, 7, 8, 9].filter((digit) => digit === machine.digit || !taken.includes(digit))
  return (
    <Select
      size="xs"
      aria-label={t('care.digit', { name: machine.name })}
      data={[
        { value: '0', label: t('care.noDigit') },
        ...free.map((digit) => ({ value: String(digit), label: t('care.digitIs', { digit }) })),
      ]}
      value={String(machine.digit ?? 0)}
      allowDeselect={false}
      disabled={give.isPending}
      error={give.isError && asProblem(give.error).message}
      onChange={(digit) => give.mutate(Number(digit ?? 0))}
    />
  )
}

export function KeysPage() {
  const { t, language } = useWords()
  const api = useApi()
  const keys = useQuery({ queryKey: ['office', 'keys'], queryFn: api.keys })
  return (
    <Part title={t('settings.keys')} hint={t('settings.keysHint')}>
      {keys.isError && <ProblemNote error={keys.error} />}
      {keys.data !== undefined && (
        <>
          <p>{pick(keys.data.protection.says, language)}</p>
          <table className={node.table}>
            <thead>
              <tr>
                <th scope="col">{t('care.slot')}</th>
                <th />
              </tr>
            </thead>
            <tbody>
              {keys.data.slots.map((slot) => (
                <tr key={slot.number}>
                  <th scope="row">{t(`care.kind.${slot.kind}`)}</th>
                  <td>{slot.label}</td>
                </tr>
              ))}
            </tbody>
          </table>
          <p>{t('care.keysHow')}</p>
        </>
      )}
    </Part>
  )
}
