// A machine's state and log, exactly as they went to the province.
import { showBytes } from '../../base/format/number'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import css from './asks.module.css'
import type { MachineState } from './calls'
import { asksTexts } from './texts'

export function MachineFacts({ machine, open = false }: { machine: MachineState; open?: boolean }) {
  const { t, language } = useWords(asksTexts)
  const facts = [
    `${machine.version} ${machine.system}`,
    t('asks.machine.clock', { at: showMoment(machine.clock_ms) }),
    t('asks.machine.disk', { full: machine.full, free: showBytes(machine.free_mib * 1024 * 1024, language) }),
    machine.backup_ms === 0
      ? t('asks.machine.noBackup')
      : t('asks.machine.backup', { at: showMoment(machine.backup_ms) }),
    ...(['unsent', 'conflicts', 'damaged'] as const)
      .filter((key) => machine[key] > 0)
      .map((key) => t(`asks.machine.${key}`, { n: machine[key] })),
    ...(machine.partial ? [t('asks.machine.partial')] : []),
  ]
  const log = machine.log?.map(
    ({ at_ms, level, text, times }) => `${showMoment(at_ms)} ${level} ${text}${times > 1 ? ` ×${times}` : ''}`,
  )
  return (
    <details className={css.machine} open={open}>
      <summary>{t('asks.machine.title', { name: machine.name })}</summary>
      <p>{facts.join(' · ')}</p>
      {log === undefined ? <p>{t('asks.machine.noLog')}</p> : <pre lang="en">{log.join('\n')}</pre>}
    </details>
  )
}
