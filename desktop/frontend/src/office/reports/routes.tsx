import { lazyComponent } from '../../base/loading'
import { route, withSchema } from '../../base/ui/routes'

const ReliefPage = lazyComponent(() => import('./relief/ReliefPage'), 'ReliefPage')
const ReportsPage = lazyComponent(() => import('./ReportsPage'), 'ReportsPage')

export const routes = [
  route('reports', '/reports/:id/households', ({ id }) =>
    withSchema((schema) => <ReliefPage key={id} schema={schema} id={id} />),
  ),
  route('reports', '/reports/:id?', ({ id }) => <ReportsPage id={id} />),
]

export const topics = { reports: 'officer/registers#reports' }
