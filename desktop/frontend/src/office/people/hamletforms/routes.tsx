import { lazyComponent } from '../../../base/loading'
import { onlyAt, route, withSchema } from '../../../base/ui/routes'

const FormsPage = lazyComponent(() => import('./FormsPage'), 'FormsPage')
const SlipsPage = lazyComponent(() => import('./SlipsPage'), 'SlipsPage')

export const routes = onlyAt(
  'office',
  route('hamletForms', '/hamlet-forms', () => <FormsPage />),
  route('hamletForms', '/hamlet-forms/slips', () => withSchema((schema) => <SlipsPage schema={schema} />)),
)

export const topics = { hamletForms: 'officer/hamlets' }
