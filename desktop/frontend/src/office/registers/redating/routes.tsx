import { lazyComponent } from '../../../base/loading'
import { onlyAt, route, withSchema } from '../../../base/ui/routes'

const RedatingPage = lazyComponent(() => import('./RedatingPage'), 'RedatingPage')

export const routes = onlyAt(
  'office',
  route('redating', '/redating', () => withSchema((schema) => <RedatingPage schema={schema} />)),
)

export const topics = { redating: 'office/clock#correct-the-dates-of-a-wrong-clock' }
