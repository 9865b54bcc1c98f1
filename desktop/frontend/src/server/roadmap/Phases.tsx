import type { CSSProperties } from 'react'
import { showCount } from '../../base/format/number'
import { useWords } from '../../base/i18n'
import css from './roadmap.module.css'
import { bounds } from './words'
import type { Phase } from './calls'
import { roadmapTexts } from './texts'

/** A card for each phase. `counts` has its communes, and `details` a line under that number. */
export function Phases({ phases, counts, details }: { phases: Phase[]; counts: number[]; details?: string[] }) {
  const { t, label, language } = useWords(roadmapTexts)
  const all = counts.reduce((a, b) => a + b, 0)
  return (
    <ol className={css.phases}>
      {phases.map((phase, i) => {
        const n = counts[i] ?? 0
        return (
          <li key={i}>
            <h2>{`${i + 1} · ${label(phase.label)}`}</h2>
            <small>{phase.proof.map((check) => `${label(check.label)}: ${bounds(check, t)}`).join(' · ')}</small>
            <p>
              <b>{showCount(n, language)}</b> {t('roadmap.communes', { count: n })}
            </p>
            {details && <p>{details[i]}</p>}
            <i style={{ '--share': `${(100 * n) / Math.max(1, all)}%` } as CSSProperties} />
          </li>
        )
      })}
    </ol>
  )
}
