import { lazyComponent } from '../../base/loading'
import { onlyAt, route } from '../../base/ui/routes'

const ScoresPage = lazyComponent(() => import('./ScoresPage'), 'ScoresPage')
const ScoringPage = lazyComponent(() => import('./SetupPage'), 'SetupPage')

export const routes = [
  ...onlyAt(
    'office',
    route('scores', '/scores/setup', () => <ScoringPage />),
  ),
  route('scores', '/scores/:period?/:officer?/:show?', ({ period, officer, show }) => (
    <ScoresPage period={period} officer={officer} show={show} />
  )),
]

export const topics = { scores: 'leader/scores' }
