import { Button } from '@mantine/core'
import { useNode } from '../../base/api/queries'
import { Link } from '../../base/ui/router'
import { useWords } from '../../base/i18n'
import { useReports } from '../reports/queries'
import { useChangedSheets, useWaitingSheets } from '../scores/waiting'
import css from './kpi.module.css'
import { useLeaderRows } from './queries'
import { Rows } from './Rows'
import { Awaited, Panel, Sheet } from './Sheet'
import { reportsPaths } from '../reports/routes'
import { overviewPaths } from './routes'
import { overviewFirstTexts } from './texts.first'
import { overviewTexts } from './texts'

/** On a page that already has the title, the panel is headed by how much waits. */
export function Approvals({ limit, counted = false }: { limit: number; counted?: boolean }) {
  const { t } = useWords(overviewTexts)
  const waiting = useLeaderRows('approvals', limit)
  const { data } = waiting
  const node = useNode().data
  const reports =
    useReports(node !== undefined && node.province !== '').data?.filter(
      ({ missing }) => missing > 0 && node?.role !== 'province',
    ) ?? []
  const sheets = useWaitingSheets()
  const uncounted = [...useWaitingSheets('with_heads'), ...useChangedSheets()]
  const others = reports.length + sheets.length
  return (
    <Panel
      first
      title={counted && data ? t('figures.waiting', { n: (data.total ?? 0) + others }) : t('figures.approvals')}
      aside={
        data?.more ? (
          <Link to={overviewPaths.approvals}>{t('figures.firstOf', { n: data.rows.length, all: data.total })}</Link>
        ) : null
      }
    >
      <Awaited query={waiting} />
      {data && (data.rows.length > 0 || others === 0) && <Rows rows={data.rows} empty={t('figures.noApprovals')} />}
      <ul className={css.rows}>
        {reports.slice(0, limit).map(({ id, title }) => (
          <li key={id}>
            <span className={css.what}>{title}</span>
            <Button component={Link} to={reportsPaths.report(id)} variant="default" className={css.tools}>
              {t('figures.sendReport')}
            </Button>
          </li>
        ))}
        {[...sheets, ...uncounted].map(({ to, text }) => (
          <li key={text}>
            <span className={css.what}>{text}</span>
            <Button component={Link} to={to} variant="default" className={css.tools}>
              {t('scores.review')}
            </Button>
          </li>
        ))}
      </ul>
    </Panel>
  )
}

export function ApprovalsPage() {
  const { t } = useWords(overviewFirstTexts)
  return (
    <Sheet title={t('figures.approvals')}>
      <Approvals limit={200} counted />
    </Sheet>
  )
}
