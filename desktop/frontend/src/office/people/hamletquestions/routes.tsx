import { lazyComponent } from '../../../base/loading'
import { onlyAt, route } from '../../../base/ui/routes'

const RequestsPage = lazyComponent(() => import('./RequestsPage'), 'RequestsPage')

export const routes = onlyAt(
  'office',
  route('hamletQuestions', '/hamlet-questions/:id?', ({ id }) => <RequestsPage id={id} />),
)

export const topics = { hamletQuestions: 'officer/hamlet-questions' }
