// The country's main figures on the centre's first page, under their period and what they cover.
import { Tiles } from './Cards'
import css from './kpi.module.css'
import { showPeriod } from './periods'
import { recent, useFigures } from './queries'
import { ReachLine } from './Reach'
import { Awaited } from './Sheet'

export function MainFigures({ title }: { title: string }) {
  const board = useFigures(['set', 'province', recent], (api) => api.figureSet('province', recent))
  const { data } = board
  return (
    <>
      <div className={css.line}>
        <h2>{`${title} ${data ? showPeriod(data.period) : ''}`}</h2>
        {data && <ReachLine reach={data.reach} cards={data.cards} compared={data} />}
      </div>
      <Awaited query={board} />
      {data && <Tiles cards={data.cards} frame={data} question={recent} />}
    </>
  )
}
