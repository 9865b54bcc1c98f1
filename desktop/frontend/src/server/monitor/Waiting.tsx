// What waits for the administrator apart from the communes' machines: a row each, with its advice folded away.
import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { useApart, useRights } from '../../base/api/queries'
import { shortened } from '../../base/format/text'
import { showSince } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Icon } from '../../base/ui/icons'
import { Card } from '../../base/ui/Page'
import { Link, paths } from '../../base/ui/router'
import { Table, type Column } from '../../base/ui/Table'
import { useOpenData } from '../citizens/opendata/queries'
import { diagnosticsPaths } from '../../feature/doctor/paths'
import { useTroubles } from '../../feature/doctor/useTroubles'
import { useAtCentre } from '../../feature/network/level'
import { useRollback } from '../../machine/recovery/rollback/useRollback'
import { Answer } from '../requests/HelpRows'
import { useWaitingAsks } from '../requests/queries'
import { reportsPaths } from '../../office/reports/paths'
import { useReports } from '../../office/reports/queries'
import { handbackPaths } from '../province/restore/paths'
import { provincePaths } from '../province/paths'
import { provinceTexts } from '../province/texts'
import type { ProvinceOffices } from './calls'
import css from './offices.module.css'
import { watchTexts } from './texts'
import { useAdvice, useCommunes } from './useOffices'
import { shortName } from '../../feature/network/shortName'
import { namesText } from './words'

type Item = { id: string; text: string; detail?: string; tone?: 'needs' | 'support'; step: ReactNode }

const columns = (header: string): Column<Item>[] => [
  { id: 'what', header, cell: (item) => <What {...item} /> },
  { id: 'step', header: '', kind: 'actions', cell: ({ step }) => step },
]

export function Waiting({ province }: { province: ProvinceOffices }) {
  const { t } = useWords(watchTexts)
  const items = [...useServerTroubles(province), ...useWork(province)]
  const title = t('attention.title')
  return (
    items.length > 0 && (
      <Card flush title={title}>
        <Table
          hideHeader
          label={title}
          className={css.short}
          columns={columns(title)}
          rows={items}
          rowKey={({ id }) => id}
        />
      </Card>
    )
  )
}

function What({ text, detail, tone }: Item) {
  const line = (
    <span className={css.reason} data-reason={tone}>
      {tone !== undefined && <Icon name="warning" />}
      <span>
        {text} {detail !== undefined && <Icon name="down" size={12} />}
      </span>
    </span>
  )
  if (detail === undefined) return line
  return (
    <details className={css.folded}>
      <summary>{line}</summary>
      <p>{detail}</p>
    </details>
  )
}

function Open({ to, label }: { to: string; label?: string }) {
  const { t } = useWords(watchTexts)
  return (
    <Button component={Link} to={to} variant="default">
      {label ?? t('offices.open')}
    </Button>
  )
}

function useServerTroubles({ needs, now_ms: now }: ProvinceOffices): Item[] {
  const { t, label } = useWords(watchTexts)
  const troubles = useTroubles()
  const step = <Open to={diagnosticsPaths.machine} />
  const items: Item[] = (troubles.data ?? []).map(({ code, gravity, text, advice, page }) => ({
    id: code,
    text: t('attention.server', { text: label(text) }),
    detail: label(advice),
    tone: gravity === 'failed' ? 'needs' : 'support',
    step: <Open to={page} />,
  }))
  if (troubles.isError) items.push({ id: 'unknown', text: t('attention.unknown'), tone: 'support', step })
  for (const { kind, since_ms: since, text, advice } of needs ?? []) {
    if (text === undefined || advice === undefined) continue // The notice above the page tells of a restore.
    const dated = `${label(text)} ${t('offices.needSince', { at: showSince(since, now) })}`
    items.push({ id: kind, text: dated, detail: label(advice), tone: 'needs', step })
  }
  return items
}

/** So much of an officer's question fits on two lines. The dialog has all of it. */
const questionLength = 50

/** Returns the work that waits for a person although nothing is broken. */
function useWork({ offices, now_ms: now }: ProvinceOffices): Item[] {
  const { t, label } = useWords(provinceTexts, watchTexts)
  const { may } = useRights()
  const atCentre = useAtCentre()
  const { helps } = useWaitingAsks()
  const advice = useAdvice().data ?? []
  const checks = useRollback()?.checks ?? []
  const uncertified = useCommunes().data?.communes.filter(({ state }) => state === 'waits') ?? []
  const reports = useReports(may('read')).data ?? []
  const apart = useApart()
  const openData = useOpenData(!atCentre && !apart && may('manage')).data
  const items: Item[] = helps.map((help) => {
    const name = offices.find(({ code }) => code === help.commune)?.name ?? help.commune
    const text = `${shortName(name)}: “${shortened(help.text, questionLength)}”`
    return { id: help.id, text, step: <Answer help={help} commune={name} /> }
  })

  for (const { kind, text, advice: detail, page } of advice)
    if (page !== undefined) items.push({ id: kind, text: label(text), detail: label(detail), step: <Open to={page} /> })

  for (const { text, page } of checks)
    if (may('manage') && page === handbackPaths.handedBack)
      items.push({ id: text.en, text: label(text), step: <Open to={page} /> })

  if (uncertified.length > 0) {
    const text = `${t('invite.waiting', { n: uncertified.length })}: ${namesText(uncertified, t)}`
    items.push({ id: 'uncertified', text, step: <Open to={provincePaths.communes} label={t('invite.certify')} /> })
  }

  for (const { id, title, missing, closed, approval, due_ms: due } of reports) {
    const step = <Open to={reportsPaths.report(id)} />
    if (atCentre && !closed && missing > 0 && due > 0 && due <= now)
      items.push({ id, step, text: t('progress.lateReport', { title, n: missing, at: showSince(due, now) }) })
    if (!atCentre && approval === 'outdated')
      items.push({ id, step, text: t('attention.approveAgain', { title }), tone: 'support' })
  }

  if (openData?.stale === true)
    items.push({ id: 'openData', text: t('attention.openData'), step: <Open to={paths.setting('openData')} /> })
  return items
}
