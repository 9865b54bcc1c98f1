import { lazyComponent } from '../../../base/loading'
import { onlyAt, route, withSchema } from '../../../base/ui/routes'

const NoticesPage = lazyComponent(() => import('./NoticesPage'), 'NoticesPage')

export const routes = onlyAt(
  'office',
  route('hamletNotices', '/hamlet-notices', () => withSchema((schema) => <NoticesPage schema={schema} />)),
)

export const topics = { hamletNotices: 'officer/dossiers#tell-the-hamlets' }
