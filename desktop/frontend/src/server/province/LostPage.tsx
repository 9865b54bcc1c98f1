// The machines of a province's offices: a lost one is cut off here, and who has heard of that shows.
import { Button, TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../base/api/queries'
import type { ProvinceMachine, Revoked } from '../../base/api/types'
import { useAtCentre } from '../../feature/network/level'
import { folded } from '../../base/format/fold'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { LostReportButton } from '../../privacy/LostReport'
import { ReplaceAtProvince } from '../../peers/joining/replace/AtProvince'
import { Part } from '../../base/ui/Part'
import { Dialog } from '../../base/ui/Dialog'
import { Note } from '../../base/ui/Note'
import { Table, type Column } from '../../base/ui/Table'
import { CutForm } from './CutForm'
import { certifiedText, machineName } from './machineName'
import css from './province.module.css'
import { provinceCalls } from './calls'
import { byWhom } from '../../machine/audit/auditlog/byWhom'
import { auditLogTexts } from '../../machine/audit/auditlog/texts'
import { watchTexts } from '../monitor/texts'
import { provinceTexts } from './texts'

/** Who hears of a cut while the page is open shows within seconds. */
const lookMs = 3_000

export function LostPage() {
  const { t } = useWords(provinceTexts, watchTexts)
  const api = useApi(provinceCalls)
  const machines = useQuery({
    queryKey: ['province', 'machines'],
    queryFn: api.provinceMachines,
    refetchInterval: lookMs,
  })
  const [typed, setTyped] = useState(() => new URLSearchParams(location.search).get('q') ?? '')
  const atCentre = useAtCentre()
  const open = t(atCentre ? 'lost.cut' : 'replace.open')
  const [lost, setLost] = useState<ProvinceMachine | null>(null)
  const [done, setDone] = useState<Revoked | null>(null)
  const all = [...(machines.data ?? [])].sort(
    (a, b) =>
      Number(b.cut !== null) - Number(a.cut !== null) ||
      a.office.localeCompare(b.office, 'vi') ||
      a.name.localeCompare(b.name, 'vi'),
  )
  const found = all.filter(({ name, office }) => folded(`${name} ${office}`).includes(folded(typed.trim())))
  const columns: Column<ProvinceMachine>[] = [
    {
      id: 'name',
      header: t('lost.machine'),
      sortable: 'asc',
      value: ({ name }) => name,
      detail: (machine) => certifiedText(machine, t),
    },
    { id: 'office', header: t('figures.commune'), sortable: 'asc', value: ({ office }) => office },
    {
      id: 'heard',
      header: t('lost.heardFrom'),
      kind: 'moment',
      sortable: 'asc',
      value: ({ last_heard_ms: heard }) => heard,
      cell: ({ last_heard_ms: heard }) => (heard === null ? t('offices.never') : showMoment(heard)),
    },
    {
      id: 'cut',
      header: t('asks.standing'),
      cell: ({ cut }) => cut !== null && <WhoHeard cut={cut} />,
    },
    {
      id: 'steps',
      header: '',
      kind: 'actions',
      cell: (machine) => (
        <div className={css.steps}>
          {machine.cut !== null && <LostReportButton machine={machine} />}
          {(machine.cut === null || !atCentre) && (
            <Button
              variant="default"
              onClick={() => setLost(machine)}
              aria-label={`${open} ${machineName(machine, t)}`}
            >
              {open}
            </Button>
          )}
        </div>
      ),
    },
  ]
  return (
    <Part title={t('settings.lost')} hint={t('settings.lostHint')}>
      {done !== null && (
        <Note tone={done.office_key ? 'wait' : 'plain'} title={t('lost.done', done)} alert>
          {done.office_key && t('lost.key')}
        </Note>
      )}
      {all.length > 0 && (
        <TextInput
          className={css.find}
          aria-label={t('lost.find')}
          placeholder={t('lost.find')}
          value={typed}
          onChange={(e) => setTyped(e.currentTarget.value)}
        />
      )}
      <Table
        label={t('settings.lost')}
        columns={columns.filter(({ id }) => id !== 'cut' || all.some(({ cut }) => cut !== null))}
        rows={machines.data && found}
        error={machines.error}
        empty={t(all.length === 0 ? 'lost.none' : 'lost.nothing')}
        rowKey={({ device }) => device}
        rowProps={({ device, cut }) => ({ 'data-machine': device, 'data-cut': cut !== null })}
      />
      {lost !== null && !atCentre && <ReplaceAtProvince machine={lost} close={() => setLost(null)} />}
      {lost !== null && atCentre && (
        <Dialog onClose={() => setLost(null)} title={t('lost.title', { name: machineName(lost, t) })}>
          <CutForm
            cancel={() => setLost(null)}
            machine={lost}
            done={(revoked) => {
              setDone(revoked)
              setLost(null)
            }}
          />
        </Dialog>
      )}
    </Part>
  )
}

function WhoHeard({ cut }: { cut: NonNullable<ProvinceMachine['cut']> }) {
  const { t } = useWords(auditLogTexts, provinceTexts)
  return (
    <>
      {t(cut.reason === '' ? 'replace.was' : 'lost.was', {
        at: showMoment(cut.at_ms),
        by: byWhom(cut.by, t),
        reason: cut.reason,
      })}
      {cut.heard.length > 0 && <small>{t('lost.heard', { who: cut.heard.join(', ') })}</small>}
      {cut.waits.length > 0 && <small className={css.copied}>{t('lost.waits', { who: cut.waits.join(', ') })}</small>}
      {cut.heard.length + cut.waits.length === 0 && <small>{t('lost.alone')}</small>}
    </>
  )
}
