import { lazyComponent } from '../../../../base/loading'
import { route, withSchema } from '../../../../base/ui/routes'

const ListImportPage = lazyComponent(() => import('./ListImportPage'), 'ListImportPage')

export const routes = [
  route('households', '/households/import', () => withSchema((schema) => <ListImportPage schema={schema} />)),
]
