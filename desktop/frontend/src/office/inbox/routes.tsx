import { lazyComponent } from '../../base/loading'
import { route, withSchema } from '../../base/ui/routes'

const InboxPage = lazyComponent(() => import('./InboxPage'), 'InboxPage')

export const inboxPaths = {
  inbox: '/inbox',
}

export const routes = [route('inbox', '/inbox', () => withSchema((schema) => <InboxPage schema={schema} />))]

export const topics = { inbox: 'officer/README#when-two-people-change-the-same-thing' }
