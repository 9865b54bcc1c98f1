// The province's roadmap: how many communes are in each phase, what each lacks, and what goes out in waves.
import { Button } from '@mantine/core'
import { useState, type CSSProperties } from 'react'
import { flushSync } from 'react-dom'
import type { Roadmap } from '../../base/api/roadmap'
import { useWords } from '../../base/i18n'
import { Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { Communes } from './Communes'
import { useRoadmap } from './queries'
import css from './roadmap.module.css'
import { Rollouts } from './Rollouts'
import { bounds, checkOf } from './words'

export function RoadmapPage() {
  const { t } = useWords()
  const { data, error } = useRoadmap()
  const [all, setAll] = useState(false)
  if (data === undefined) return error === null ? <Reading /> : <ProblemNote error={error} />
  const hardest = data.communes.filter(({ region }) => region === 3)
  const dark = data.communes.filter(({ lacks }) =>
    lacks.some((lack) => lack.value !== null && checkOf(data.phases, lack)?.measure === 'power_cuts'),
  ).length
  const print = () => {
    flushSync(() => setAll(true))
    window.print()
  }
  const lead = (
    <>
      {hardest.length > 0 &&
        t('roadmap.hardest', { n: hardest.filter(({ phase }) => phase > 1).length, of: hardest.length })}{' '}
      {dark > 0 && <b className={css.waiting}>{t('roadmap.power', { n: dark })}</b>}
    </>
  )
  return (
    <Page
      title={t('roadmap.title')}
      lead={lead}
      width="full"
      className={css.page}
      actions={
        <Button variant="default" onClick={print}>
          {t('roadmap.print')}
        </Button>
      }
    >
      {error !== null && <ProblemNote error={error} />}
      <Phases page={data} />
      <div className={css.halves}>
        <Communes page={data} all={all} showAll={() => setAll(true)} />
        <Rollouts page={data} />
      </div>
    </Page>
  )
}

function Phases({ page: { phases, communes } }: { page: Roadmap }) {
  const { t, label } = useWords()
  return (
    <ol className={css.phases}>
      {phases.map((phase, i) => {
        const n = communes.filter((c) => c.phase === i + 1).length
        return (
          <li key={i}>
            <h2>{`${i + 1} · ${label(phase.label)}`}</h2>
            <small>{phase.proof.map((check) => `${label(check.label)}: ${bounds(check, t)}`).join(' · ')}</small>
            <p>
              <b>{n}</b> {t('roadmap.communes', { count: n })}
            </p>
            <i style={{ '--share': `${(100 * n) / Math.max(1, communes.length)}%` } as CSSProperties} />
          </li>
        )
      })}
    </ol>
  )
}
