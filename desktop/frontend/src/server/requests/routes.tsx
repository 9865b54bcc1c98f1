import { lazyComponent } from '../../base/loading'
import { route } from '../../base/ui/routes'

const AsksPage = lazyComponent(() => import('./AsksPage'), 'AsksPage')

export const routes = [route('asks', '/asks', () => <AsksPage />)]

export const topics = { asks: 'province/communes#questions' }
