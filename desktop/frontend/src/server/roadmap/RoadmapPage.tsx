// The province's roadmap: how many communes are in each phase, what each lacks, and what goes out in waves.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { flushSync } from 'react-dom'
import { useWords } from '../../base/i18n'
import { Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { Communes } from './Communes'
import { Phases } from './Phases'
import { useRoadmap } from './queries'
import css from './roadmap.module.css'
import { Rollouts } from './Rollouts'
import { ReceivedTargets } from './Targets'
import { checkOf } from './words'
import { roadmapTexts } from './texts'

export function RoadmapPage() {
  const { t } = useWords(roadmapTexts)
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
      <Phases
        phases={data.phases}
        counts={data.phases.map((_, i) => data.communes.filter(({ phase }) => phase === i + 1).length)}
      />
      <ReceivedTargets />
      <div className={css.halves}>
        <Communes page={data} all={all} showAll={() => setAll(true)} />
        <Rollouts page={data} />
      </div>
    </Page>
  )
}
