import { lazyComponent } from '../../../base/loading'
import { onlyAt, route, withSchema } from '../../../base/ui/routes'

const CopyPage = lazyComponent(() => import('./CopyPage'), 'CopyPage')
const OfficialListPage = lazyComponent(() => import('./OfficialListPage'), 'OfficialListPage')

export const routes = onlyAt(
  'office',
  route('portal', '/portal', () => withSchema((schema) => <CopyPage schema={schema} first={undefined} />)),
  route('portalList', '/portal/list', () => withSchema((schema) => <OfficialListPage schema={schema} />)),
  route('portal', '/portal/:register/:id', ({ register, id }) =>
    withSchema((schema) => <CopyPage key={id} schema={schema} first={{ collection: register, id }} />),
  ),
)

export const topics = {
  portal: 'officer/dossiers#enter-a-dossier-on-the-portal',
  portalList: 'officer/dossiers#import-the-portals-list',
}
