import { lazyComponent } from '../../../base/loading'
import { route } from '../../../base/ui/routes'

const HouseholdsPage = lazyComponent(() => import('./HouseholdsPage'), 'HouseholdsPage')

export const routes = [route('households', '/households', () => <HouseholdsPage />)]

export const topics = { households: 'officer/households' }
