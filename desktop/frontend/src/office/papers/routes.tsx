import { lazyComponent } from '../../base/loading'
import { route } from '../../base/ui/routes'

const PapersPage = lazyComponent(() => import('./PapersPage'), 'PapersPage')

export const routes = [route('papers', '/papers', () => <PapersPage />)]
