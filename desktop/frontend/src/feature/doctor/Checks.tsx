// What is wrong with this machine and what to do, and the facts that an administrator asks for on the telephone.
import { Button } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'

import { useApi } from '../../base/api/queries'
import { showBytes } from '../../base/format/number'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import css from './checks.module.css'
import { type Diagnosis, type HealthCheck, diagnosticsCalls } from './calls'
import { diagnosticsFirstTexts } from './texts.first'

const minuteMs = 60_000
const worstFirst = ['failed', 'warning', 'note', 'ok'] as const
const tones = { failed: 'bad', warning: 'wait', note: 'plain', ok: 'ok' } as const

function useStatus() {
  const api = useApi(diagnosticsCalls)
  // Under the key of the node, so that it is read again whenever a connection changes.
  return useQuery({ queryKey: ['node', 'status'], queryFn: api.nodeStatus, refetchInterval: minuteMs })
}

const isProblem = ({ result }: HealthCheck) => result === 'failed' || result === 'warning'

export function Checks() {
  const { t } = useWords(diagnosticsFirstTexts)
  const api = useApi(diagnosticsCalls)
  const status = useStatus()
  const doctor = useMutation({ mutationFn: () => api.nodeDoctor() })
  const error = doctor.error ?? status.error
  const checks = doctor.data?.checks ?? status.data?.checks.filter(isProblem) ?? []
  const button = (
    <Button size="compact-sm" variant="default" loading={doctor.isPending} onClick={() => doctor.mutate()}>
      {t('machine.check')}
    </Button>
  )
  return (
    <Card title={t('machine.health')} aside={button}>
      {error !== null && <ProblemNote error={error} />}
      <p role="status" className={css.state}>
        {doctor.isPending
          ? t('machine.checking')
          : doctor.data !== undefined
            ? t('machine.checked', { at: showMoment(doctor.data.now_ms) })
            : status.data !== undefined && t(checks.length === 0 ? 'machine.noProblem' : 'machine.unchecked')}
      </p>
      <CheckList checks={checks} />
    </Card>
  )
}

/** A finding of this machine, or of one that the province has asked. */
type Check = Omit<HealthCheck, 'id'> & { id: string }

export function CheckList({ checks }: { checks: Check[] }) {
  return (
    <ul className={css.checks}>
      {worstFirst
        .flatMap((result) => checks.filter((check) => check.result === result))
        .map((check, i) => (
          <CheckRow key={i} check={check} />
        ))}
    </ul>
  )
}

function CheckRow({ check }: { check: Check }) {
  const { t, label } = useWords(diagnosticsFirstTexts)
  return (
    <li data-check={check.id} data-result={check.result}>
      <span>
        <Chip tone={tones[check.result]}>{t(`machine.result.${check.result}`)}</Chip>
      </span>
      <div>
        {label(check.finding)}
        {check.advice !== undefined && <p>{label(check.advice)}</p>}
        {check.detail !== undefined && (
          <details>
            <summary>{t('machine.detail')}</summary>
            {check.detail}
          </details>
        )}
      </div>
    </li>
  )
}

export function Facts() {
  const { t } = useWords(diagnosticsFirstTexts)
  const { data } = useStatus()
  return (
    data && (
      <Card title={t('machine.facts')}>
        <FactList diagnosis={data} />
      </Card>
    )
  )
}

function FactList({ diagnosis }: { diagnosis: Diagnosis }) {
  const { t, language } = useWords(diagnosticsFirstTexts)
  const { disk_free_bytes: free, disk_total_bytes: total, backup_ms: backup } = diagnosis
  const room = t('machine.room', { free: showBytes(free, language), total: showBytes(total, language) })
  const facts = [
    // The province knows a machine by these digits when it asks on the telephone.
    [t('machine.device'), diagnosis.device.slice(0, 8)],
    [t('machine.version'), diagnosis.version],
    [t('machine.disk'), total === 0 ? '—' : room],
    [t('machine.backup'), backup === undefined ? t('machine.noBackup') : showMoment(backup)],
  ]
  return (
    <dl className={css.facts}>
      {facts.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  )
}
