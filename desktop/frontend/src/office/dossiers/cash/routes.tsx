import { lazyComponent } from '../../../base/loading'
import { onlyAt, route, withSchema } from '../../../base/ui/routes'

const CashPage = lazyComponent(() => import('./CashPage'), 'CashPage')

export const routes = onlyAt(
  'office',
  route('cash', '/cash', () => withSchema((schema) => <CashPage schema={schema} />)),
)

export const topics = { cash: 'officer/dossiers#fees-and-the-days-cash' }
