// The chairman's first page: his queue, the main figures, what is overdue the longest, and his directives.
import { useState } from 'react'
import { Link } from '../../base/ui/router'
import { DirectiveList } from '../directives/DirectivesPage'
import { officeDay } from '../../base/format/time'
import { Unserved } from '../../people/benefits/Unserved'
import { AskBar } from '../reception/today/FindBar'
import { Work, type QueueProps } from '../reception/today/TodayPage'
import { useWords } from '../../base/i18n'
import { useNow } from '../../base/api/useNow'
import { Findings } from './Findings'
import css from './kpi.module.css'
import { MainFigures } from './MainFigures'
import { recent, useLeaderRows, withQuery } from './queries'
import { Rows } from './Rows'
import { Awaited, Panel, Sheet, useOffDesk } from './Sheet'
import { Urgent } from './Urgent'
import { directivesPaths } from '../directives/paths'
import { overviewPaths } from './paths'
import { todayTexts } from '../reception/today/texts'
import { overviewTexts } from './texts'

const dayFormat = { weekday: 'long', day: 'numeric', month: 'long', timeZone: 'UTC' } as const

export function MorningPage(queue: QueueProps) {
  const { t, language } = useWords(overviewTexts, todayTexts)
  const now = useNow()
  const day = now ? new Date(officeDay(now)).toLocaleDateString(language, dayFormat) : ''
  const [queued, setQueued] = useState<string[]>([])
  // His own queue stays off the wall and the paper, so there the other lists leave nothing to it.
  const offDesk = useOffDesk()
  return (
    <Sheet title={t('today.title')} subtitle={day} focus={false} search={<AskBar first />}>
      <div className={css.own}>
        <Work {...queue} heap={null} onListed={setQueued} />
      </div>
      {offDesk && <Urgent />}
      <MainFigures set="morning" title={t('figures.main')} />
      <Findings />
      <Overdue queued={offDesk ? [] : queued} ownKeys={!offDesk} />
      <DirectiveList limit={3} aside={<Link to={directivesPaths.directives}>{t('directives.all')}</Link>} />
      <div className={css.screenOnly}>
        <Unserved quiet />
      </div>
    </Sheet>
  )
}

/** It leaves out the `queued` records, which the page has already shown, and says how many those are. */
export function Overdue({ queued = [], ownKeys = false }: { queued?: string[]; ownKeys?: boolean }) {
  const { t } = useWords(overviewTexts)
  const overdue = useLeaderRows('overdue', 7)
  const all = overdue.data?.rows ?? []
  const rows = all.filter(({ task }) => !queued.includes(task.id))
  const above = all.length - rows.length
  return (
    <Panel
      title={t('figures.overdue')}
      aside={<Link to={withQuery(overviewPaths.figure('all.overdue'), recent)}>{t('figures.everyRegister')}</Link>}
    >
      <Awaited query={overdue} />
      {overdue.data && (rows.length > 0 || above === 0) && (
        <Rows title={t('figures.overdue')} rows={rows} ownKeys={ownKeys} empty={t('figures.noOverdue')} />
      )}
      {above > 0 && <p className={css.remark}>{t('figures.queued', { n: above })}</p>}
    </Panel>
  )
}
