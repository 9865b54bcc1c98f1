// The tiles of one set of figures on a first page, under their period and what they cover.
import { Tiles } from './Cards'
import { besideFinishedShare } from './changeWords'
import css from './kpi.module.css'
import { showPeriod } from './periods'
import { recent, useFigures } from './queries'
import { ReachLine } from './Reach'
import { Awaited } from './Sheet'

export function MainFigures({ set, title }: { set: string; title: string }) {
  const board = useFigures(['set', set], (api) => api.figureSet(set, recent))
  const { data } = board
  // The answer keeps the shares of finished work for programs. Those that count overdue work stand for them here.
  const cards = data?.cards.filter((card) => besideFinishedShare(card, 'punctual', data.cards) === undefined) ?? []
  return (
    <>
      <div className={css.line}>
        <h2>{`${title} ${data ? showPeriod(data.period) : ''}`}</h2>
        {data && <ReachLine reach={data.reach} cards={cards} compared={data} />}
      </div>
      <Awaited query={board} />
      {data && <Tiles cards={cards} frame={data} question={recent} />}
    </>
  )
}
