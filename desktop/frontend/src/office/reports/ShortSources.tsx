// Says which official systems' lists end before a report's period does, and offers their import.
import { Button } from '@mantine/core'
import { useRights } from '../../base/api/queries'
import { showDate } from '../../base/format/time'
import { type Translate, useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { Link } from '../../base/ui/router'
import css from '../imports/page.module.css'
import { portalPaths } from '../dossiers/portal/paths'
import type { ReportPage } from './calls'
import { reportsTexts } from './texts'

type Source = NonNullable<ReportPage['short_sources']>[number]

export const reachOf = ({ name, until }: Source, t: Translate<typeof reportsTexts>) =>
  until === '' ? t('reports.sourceIncomplete', { name }) : t('reports.sourceUntil', { name, day: showDate(until) })

export function ShortSources({ page }: { page: ReportPage }) {
  const { t } = useWords(reportsTexts)
  const { may } = useRights()
  if (!page.short_sources) return null
  const sources = page.short_sources.map((source) => reachOf(source, t)).join('; ')
  return (
    <Note tone="wait">
      <div className={css.withStep}>
        {t(page.editing ? 'reports.shortSources' : 'reports.sentShortSources', { sources })}
        {page.editing && may('write') && (
          <Button component={Link} to={portalPaths.portalList} variant="default" size="compact-sm">
            {t('reports.importList')}
          </Button>
        )}
      </div>
    </Note>
  )
}
