import { lazyComponent } from '../../base/loading'
import { route } from '../../base/ui/routes'

const CommunesPage = lazyComponent(() => import('./CommunesPage'), 'CommunesPage')

export const routes = [route('communes', '/communes', () => <CommunesPage />)]

export const topics = { communes: 'province/README#invite-the-communes' }
