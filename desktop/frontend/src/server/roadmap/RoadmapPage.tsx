// The province's roadmap: how many communes are in each phase, what each lacks, and what goes out in waves.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { flushSync } from 'react-dom'
import { useWords } from '../../base/i18n'
import { Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { Method } from '../../office/overview/Method'
import { CatchingUp, CatchingUpMethod } from './CatchingUp'
import { Communes } from './Communes'
import { Criteria, Phases } from './Phases'
import { useProgress, useRoadmap } from './queries'
import css from './roadmap.module.css'
import { Rollouts } from './Rollouts'
import { ReceivedTargets } from './Targets'
import { checkOf } from './words'
import { roadmapTexts } from './texts'

export function RoadmapPage() {
  const { t } = useWords(roadmapTexts)
  const { data, error } = useRoadmap()
  const own = useProgress().data?.provinces[0]?.code
  const [all, setAll] = useState(false)
  if (data === undefined) return error === null ? <Reading /> : <ProblemNote error={error} />
  const hardest = data.communes.filter(({ region }) => region === 3)
  const dark = data.communes.filter(({ lacks }) =>
    lacks.some((lack) => lack.value !== null && checkOf(data.phases, lack)?.measure === 'power_cuts'),
  ).length
  const compares = own !== undefined && hardest.length > 0
  const byPhase = (communes: typeof hardest) =>
    data.phases.map((_, i) => communes.filter(({ phase }) => phase === i + 1).length)
  const print = () => {
    flushSync(() => setAll(true))
    window.print()
  }
  const lead = (
    <>
      {dark > 0 && <b className={css.waiting}>{t('roadmap.power', { n: dark })} </b>}
      <Method>
        <Criteria phases={data.phases} />
        {compares && <CatchingUpMethod province={own} />}
      </Method>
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
      <div className={css.halves}>
        <Phases phases={data.phases} counts={byPhase(data.communes)} hardest={byPhase(hardest)} />
        {compares && <CatchingUp province={own} />}
      </div>
      <ReceivedTargets />
      <div className={css.halves}>
        <Communes page={data} all={all} showAll={() => setAll(true)} />
        <Rollouts page={data} />
      </div>
    </Page>
  )
}
