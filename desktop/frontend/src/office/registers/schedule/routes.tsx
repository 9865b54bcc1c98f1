import { lazyComponent } from '../../../base/loading'
import { onlyAt, route, withSchema } from '../../../base/ui/routes'

const SchedulePage = lazyComponent(() => import('./SchedulePage'), 'SchedulePage')

export const routes = onlyAt(
  'office',
  route('schedule', '/schedule', () => withSchema((schema) => <SchedulePage schema={schema} />)),
)

export const topics = { schedule: 'officer/registers#the-weeks-schedule' }
