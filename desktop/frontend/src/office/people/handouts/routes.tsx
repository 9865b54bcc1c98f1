import { lazyComponent } from '../../../base/loading'
import { onlyAt, route } from '../../../base/ui/routes'

const HandoutsPage = lazyComponent(() => import('./HandoutsPage'), 'HandoutsPage')

export const routes = onlyAt(
  'office',
  route('handouts', '/handouts/:id?', ({ id }) => <HandoutsPage id={id} />),
)

export const topics = { handouts: 'officer/handouts' }
