// A rollout's history: whom it had reached on each day, and its events.
import { showDay } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Chart } from '../../base/ui/Chart'
import { byWhom } from '../../machine/audit/auditlog/byWhom'
import { auditLogTexts } from '../../machine/audit/auditlog/texts'
import offices from '../monitor/offices.module.css'
import type { Rollout } from './calls'
import css from './roadmap.module.css'
import { roadmapTexts } from './texts'
import { eventText, type Names } from './words'

export function Story({ page, r }: { page: Names; r: Rollout }) {
  const { t, language } = useWords(auditLogTexts, roadmapTexts)
  return (
    <div className={css.events}>
      <ByDay r={r} />
      <ol>
        {r.story.map((e, i) => (
          <li key={i} data-what={e.what}>
            <small>{showDay(e.at_ms)}</small>
            <span>{eventText(page, r, e, t, language)}</span>
            <small>{e.by && byWhom(e.by, t)}</small>
          </li>
        ))}
      </ol>
    </div>
  )
}

function ByDay({ r: { days, recipients } }: { r: Rollout }) {
  const { t } = useWords(roadmapTexts)
  const of = { all: recipients.length, hard: recipients.filter(({ hard }) => hard).length }
  const shares = (who: 'all' | 'hard') => days.map((day) => Math.round((100 * day[who]) / Math.max(1, of[who])))
  const lines = of.hard === 0 || of.hard === of.all ? (['all'] as const) : (['hard', 'all'] as const)
  return (
    <figure className={css.days}>
      <Chart
        description={`${t('roadmap.byDay')}: ${shares('all').join(', ')}`}
        labels={[0, ...days].map((_, day) => t('roadmap.day', { day }))}
        series={lines.map((who) => ({
          name: t(`roadmap.line.${who}`),
          values: [0, ...shares(who)],
          quiet: who === 'all',
        }))}
      />
      <figcaption className={offices.soft}>
        {t(lines.length === 1 ? 'roadmap.reachedAll' : 'roadmap.reached', {
          day: days.length,
          all: shares('all').at(-1),
          hard: shares('hard').at(-1),
        })}
      </figcaption>
    </figure>
  )
}
