// An office's machines, a row each. Their details, charts and steps wait in a dialog.
import { Button } from '@mantine/core'
import { useState } from 'react'
import type { OfficeHistory } from '../../base/api/types'
import { showBytes } from '../../base/format/number'
import { capital, dotted } from '../../base/format/text'
import { dayMs, showDay, showSince } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Dialog } from '../../base/ui/Dialog'
import { Icon } from '../../base/ui/icons'
import { Card } from '../../base/ui/Page'
import { useIsPractice } from '../../base/ui/PracticeMark'
import { Link, paths } from '../../base/ui/router'
import { Table, type Column } from '../../base/ui/Table'
import { useAtCentre } from '../../feature/network/level'
import { OpenPage } from '../../machine/machines/OpenPage'
import { machinesTexts } from '../../machine/machines/texts'
import { ContactStrip, PointGraphs, TimelineGraph, TouchedGraph } from './graphs'
import { ReportLost } from './Lost'
import css from './office.module.css'
import shared from './offices.module.css'
import { lastText, nearText, shortNeedText } from './words'
import type { OfficeMachine } from './calls'
import { watchTexts } from './texts'

const shownMs = 90 * dayMs

/** The main machine stands first, and revoked ones last. */
const rankOf = ({ cut, role }: OfficeMachine) => (cut ? 2 : Number(role !== 'box'))

export function OfficeMachines({ history: { office, machines, touched, now_ms: now } }: { history: OfficeHistory }) {
  const { t } = useWords(machinesTexts, watchTexts)
  const [opened, setOpened] = useState<{ device?: string } | null>(null)
  const stateOf = ({ device, cut, connected, not_in_use: spare, last_ms: last }: OfficeMachine) => {
    const need = office.needs.find((one) => one.device === device)
    if (cut) return t('offices.wasCut')
    if (need)
      return (
        <span className={css.withIcon} data-gravity={need.gravity ?? 'warning'}>
          <Icon name="warning" />
          {shortNeedText(need, office, now, t)}
        </span>
      )
    if (spare) return capital(t('attendance.notInUse'))
    if (connected) return capital(t('offices.now'))
    return last === null ? t('offices.short.neverIn') : `${t('offices.lastShort')} ${nearText(last, now)}`
  }
  const columns: Column<OfficeMachine>[] = [
    { id: 'name', header: t('offices.machines'), value: ({ name }) => name },
    {
      id: 'days',
      header: t('offices.column.days'),
      kind: 'badge',
      width: 'fit',
      cell: ({ contact_days: days }) => days !== undefined && <ContactStrip days={days} t={t} />,
    },
    { id: 'state', header: t('offices.column.state'), cell: stateOf },
  ]
  const starts = machines.flatMap(({ stretches }) => stretches.slice(0, 1).map(({ from_ms }) => from_ms))
  const from = Math.max(Math.min(now - 3_600_000, ...starts), now - shownMs)
  const charts = (
    <Button variant="subtle" size="compact-sm" onClick={() => setOpened({})}>
      {t('offices.file.charts')}
    </Button>
  )
  return (
    <Card flush title={t('offices.machines')} aside={charts}>
      <Table
        hideHeader
        className={css.rows}
        label={t('offices.machines')}
        columns={columns}
        rows={machines.toSorted((a, b) => rankOf(a) - rankOf(b))}
        rowKey={({ device }) => device}
        onOpen={({ device }) => setOpened({ device })}
      />
      {opened !== null && (
        <Dialog size={820} title={dotted(t('offices.machines'), office.name)} onClose={() => setOpened(null)}>
          {machines
            .filter(({ device }) => (opened.device ?? device) === device)
            .map((machine) => (
              <Machine key={machine.device} machine={machine} from={from} now={now} />
            ))}
          {opened.device === undefined && <TouchedGraph hours={touched} now={now} />}
          <Link to={paths.setting('lost')}>{t('offices.lost')}</Link>
        </Dialog>
      )}
    </Card>
  )
}

function Machine({ machine, from, now }: { machine: OfficeMachine; from: number; now: number }) {
  const { t, language } = useWords(machinesTexts, watchTexts)
  const atCentre = useAtCentre() // A province's uplink has no page, and sends no heartbeats.
  const isPractice = useIsPractice()
  const { said_ms: said } = machine
  const facts =
    said === null
      ? [t('offices.saidNever')]
      : [
          t('offices.saidAt', { at: showSince(said, now) }),
          ...(machine.bye ? [t('offices.bye')] : []),
          t('offices.disk', { full: machine.full, free: showBytes(machine.free_mib * 1024 * 1024, language) }),
          machine.backup_ms === null
            ? t('offices.backupNone')
            : t('offices.backupAt', { at: showDay(machine.backup_ms) }),
          ...(machine.cuts > 0 ? [t('offices.cuts', { n: machine.cuts })] : []),
          ...(isPractice ? [] : [t(`protect.province.${machine.protected === true ? 'machine' : 'machineNot'}`)]),
          ...(machine.keys === 'none' && !isPractice ? [t('offices.keysNone')] : []),
          t('offices.runs', { version: machine.version }),
        ]
  const amiss = [t('offices.backupNone'), t('protect.province.machineNot'), t('offices.keysNone')]
  const last = lastText(machine, now, t)
  const isTold = !atCentre && said !== null && last === showSince(said, now)
  return (
    <article className={shared.machine} data-device={machine.device}>
      <div className={shared.row}>
        <h3>
          {machine.name} <small>{machine.cut ? t('offices.wasCut') : !isTold && last}</small>
        </h3>
        {!machine.cut && <ReportLost machine={machine} />}
        {!atCentre && machine.connected && !machine.cut && <OpenPage machine={machine} />}
      </div>
      {!atCentre && (
        <ul className={shared.said}>
          {machine.not_in_use === true && <li>{t('attendance.notInUse')}</li>}
          {facts.map((fact) => (
            <li key={fact} data-amiss={amiss.includes(fact)}>
              {amiss.includes(fact) && <Icon name="warning" />} {capital(fact)}
            </li>
          ))}
        </ul>
      )}
      {machine.stretches.length > 0 && <TimelineGraph stretches={machine.stretches} from={from} until={now} />}
      <PointGraphs points={machine.points} />
    </article>
  )
}
