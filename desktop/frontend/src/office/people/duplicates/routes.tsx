import { lazyComponent } from '../../../base/loading'
import { route } from '../../../base/ui/routes'

const DuplicatesPage = lazyComponent(() => import('./DuplicatesPage'), 'DuplicatesPage')

export const routes = [route('duplicates', '/duplicates', () => <DuplicatesPage />)]

export const topics = { duplicates: 'officer/households#duplicates' }
