import { lazyComponent } from '../../base/loading'
import { onlyAt, route } from '../../base/ui/routes'

const CommunesPage = lazyComponent(() => import('./CommunesPage'), 'CommunesPage')

export const routes = onlyAt(
  'server',
  route('communes', '/communes', () => <CommunesPage />),
)

export const topics = { communes: 'province/README#invite-the-communes' }
