import { lazyComponent } from '../../../base/loading'
import { route } from '../../../base/ui/routes'

const PostersPage = lazyComponent(() => import('./PostersPage'), 'PostersPage')

export const routes = [route('posters', '/posters', () => <PostersPage />)]

export const topics = { posters: 'officer/registers#the-notice-board' }
