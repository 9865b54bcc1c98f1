// What a reader must know before she trusts a report's numbers, on the screen and on paper.
import type { ReactNode } from 'react'
import { type Translate, useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { Unheard } from '../../feature/network/Unheard'
import { Acknowledgement } from '../../server/alarms/emergencies/Emergencies'
import { overviewTexts } from '../overview/texts'
import { Differences } from './Differences'
import { LaterCounts } from './LaterCounts'
import css from './reports.module.css'
import { ShortMark, ShortNote } from '../dossiers/portal/ShortLists'
import type { ReportPage } from './calls'
import { reportsTexts } from './texts'

const combinedIn = ({ communes }: ReportPage) =>
  (communes ?? [])
    .filter(({ merged }) => merged)
    .map(({ name }) => name)
    .join(', ')

/** The children are a disaster's next step, which stands first. */
export function Cautions({ page, writes, children }: { page: ReportPage; writes: boolean; children: ReactNode }) {
  const { t } = useWords(overviewTexts, reportsTexts)
  const communes = combinedIn(page)
  return (
    <>
      <div className={css.onScreen}>
        {children}
        <Acknowledgement page={page} />
        <Unheard title={t('reports.unheard')} machines={page.unheard ?? []} />
        {page.merged && !(page.disaster && writes) && <Note tone="plain">{t('reports.merged')}</Note>}
        {communes !== '' && <p className={css.caution}>{t('reports.mergedIn', { communes })}</p>}
        {!page.report.disaster && <Differences page={page} />}
        <LaterCounts page={page} />
        {page.editing ? <ShortMark sources={page.short_sources} /> : <ShortNote sent sources={page.short_sources} />}
        {page.left_out !== undefined && (
          <p className={css.caution}>
            {t(page.editing ? 'reports.leftOut' : 'reports.sentLeftOut', { n: page.left_out })}
          </p>
        )}
      </div>
      {page.undecided !== undefined && (
        <p className={css.facts}>
          {t(page.editing ? 'figures.reach.undecided' : 'reports.undecided', { n: page.undecided })}
        </p>
      )}
    </>
  )
}

/** The one line that paper has in place of the notices. */
export function paperFootnote(page: ReportPage, t: Translate<typeof reportsTexts>): string {
  const communes = combinedIn(page)
  return [
    page.ranges && t('reports.storm.rangeOnPaper', { lng: 'vi' }),
    page.differences && t('reports.differences.title', { n: page.differences.length, lng: 'vi' }),
    communes !== '' && t('reports.mergedIn', { communes, lng: 'vi' }),
  ]
    .filter(Boolean)
    .join('. ')
}
