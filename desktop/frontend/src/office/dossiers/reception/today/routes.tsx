import { lazyComponent } from '../../../../base/loading'
import { route, withSchema } from '../../../../base/ui/routes'

const RemindersPage = lazyComponent(() => import('./Reminders'), 'RemindersPage')

export const routes = [
  route('reminders', '/reminders', () => withSchema((schema) => <RemindersPage schema={schema} />)),
]

export const topics = { reminders: 'officer/README#start-with-today' }
