import { lazyComponent } from '../../../base/loading'
import { route } from '../../../base/ui/routes'

const AccessPage = lazyComponent(() => import('./AccessPage'), 'AccessPage')

export const routes = [route('access', '/access', () => <AccessPage />)]

export const topics = { access: 'office/officers#the-access-log' }
