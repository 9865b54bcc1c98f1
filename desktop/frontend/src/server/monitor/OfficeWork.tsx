// The reports and directives of one office, as they stand for it.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState, type ReactNode } from 'react'
import { useApi } from '../../base/api/queries'
import type { Office } from '../../base/api/types'
import { capital, dotted, shortened } from '../../base/format/text'
import { officeDay } from '../../base/format/time'
import { type Translate, useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { Icon } from '../../base/ui/icons'
import { Card } from '../../base/ui/Page'
import { paths } from '../../base/ui/router'
import { Table, type Column } from '../../base/ui/Table'
import { useAtCentre } from '../../feature/network/level'
import type { Directive } from '../../office/directives/calls'
import { BeforeAndAfter, Outcome } from '../../office/directives/Outcome'
import { useDirectives } from '../../office/directives/queries'
import { directivesTexts } from '../../office/directives/texts'
import { answerAddress } from '../../office/reports/address'
import { type Report, reportsCalls } from '../../office/reports/calls'
import css from './office.module.css'
import { nearText } from './words'
import { watchTexts } from './texts'

type Row = { key: string; icon: 'table' | 'flag'; title: string; day: string; to: string; state: ReactNode }

const rowsAtFirst = 6

/** How many of the server's newest directives are searched for this office's: at first, and on request. */
const directivesRead = { first: 25, all: 1000 }

const longestTitle = 120

export function OfficeWork({ office, now }: { office: Office; now: number }) {
  const { t } = useWords(watchTexts)
  const api = useApi(reportsCalls)
  const { code } = office
  const [whole, setWhole] = useState(false)
  const reports = useQuery({ queryKey: ['records', 'reports', code], queryFn: () => api.communeReports(code) })
  const directives = useDirectives(directivesRead[whole ? 'all' : 'first'])
  const issued = directives.data?.directives ?? []
  const listedAbove = new Set(office.attention?.map(({ subject }) => subject))
  const reportRows = (reports.data ?? []).map((report) => ({
    isAbove: listedAbove.has(report.id),
    row: reportRow(report, code, now, t),
  }))
  const directiveRows = issued.flatMap((directive) =>
    directive.copies
      // A copy without a record is a restored server's guess: the directive may never have gone to this office.
      .filter((copy) => copy.commune === code && copy.record !== '')
      .map((copy) => ({ isAbove: listedAbove.has(copy.record), row: directiveRow(directive, copy) })),
  )
  const all = [...reportRows, ...directiveRows].sort((a, b) => b.row.day.localeCompare(a.row.day))
  const rows = (whole ? all : all.filter(({ isAbove }) => !isAbove).slice(0, rowsAtFirst)).map(({ row }) => row)
  const hasMore = !whole && (rows.length < all.length || issued.length === directivesRead.first)
  const columns: Column<Row>[] = [
    {
      id: 'title',
      header: t('offices.file.work'),
      cell: ({ icon, title }) => (
        <span className={css.withIcon}>
          <Icon name={icon} />
          {shortened(title, longestTitle)}
        </span>
      ),
    },
    { id: 'state', header: t('asks.standing'), width: '300px', cell: ({ state }) => state },
  ]
  const more = hasMore && (
    <Button variant="subtle" size="compact-sm" onClick={() => setWhole(true)}>
      {t('offices.file.all')}
    </Button>
  )
  return (
    <Card flush title={t('offices.file.work')} aside={more}>
      <Table
        hideHeader
        className={css.rows}
        label={t('offices.file.work')}
        columns={columns}
        rows={reports.isPending || directives.isPending ? undefined : rows}
        error={reports.error ?? directives.error}
        empty={t(hasMore ? 'offices.file.noOtherWork' : 'offices.file.noWork')}
        rowKey={({ key }) => key}
        href={({ to }) => to}
      />
    </Card>
  )
}

function reportRow(report: Report, commune: string, now: number, t: Translate<typeof watchTexts>): Row {
  const { id, title, answered, sent_ms: sent, due_ms: due, asked_ms: asked } = report
  const text = dotted(
    answered > 0 ? t('offices.file.sent', { at: nearText(sent, now) }) : t('offices.file.unsent'),
    due > 0 && t('offices.file.due', { at: nearText(due, now) }),
    answered === 0 && report.closed && t('offices.file.closed'),
  )
  return {
    key: `report ${id}`,
    icon: 'table',
    title,
    day: officeDay(Math.max(sent, asked)),
    to: answerAddress(id, answered > 0 ? commune : undefined),
    state: due > 0 && due < now ? <Chip tone="wait">{text}</Chip> : text,
  }
}

type Copy = Directive['copies'][number]

const directiveRow = (directive: Directive, copy: Copy): Row => ({
  key: `directive ${directive.id}`,
  icon: 'flag',
  title: directive.text,
  day: directive.issued,
  to: paths.record(directive.collection, directive.id),
  state: <DirectiveState directive={directive} copy={copy} />,
})

function DirectiveState({ directive, copy }: { directive: Directive; copy: Copy }) {
  const { t } = useWords(directivesTexts, watchTexts)
  const atCentre = useAtCentre() // A province passes a directive on, and doesn't acknowledge it.
  const [effect] = directive.effects
  if (directive.withdrawn) return t('directives.outcome.withdrawn')
  if (!atCentre && copy.acknowledged_ms === null) return t(copy.arrived ? 'directives.waiting' : 'offices.file.onWay')
  // The effect is that of all who got the directive, so it is this office's only if nobody else did.
  if (effect && directive.copies.length === 1)
    return (
      <>
        <BeforeAndAfter directive={directive} effect={effect} /> <Outcome directive={directive} effect={effect} />
      </>
    )
  if (atCentre) return t(copy.arrived ? 'offices.file.arrived' : 'offices.file.onWay')
  const tasks = copy.tasks > 0 && t('directives.tasks', { n: copy.tasks, done: copy.done })
  return capital(dotted(t('offices.file.acknowledged'), tasks))
}
