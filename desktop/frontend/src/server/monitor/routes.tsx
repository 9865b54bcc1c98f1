import { lazyComponent } from '../../base/loading'
import { route } from '../../base/ui/routes'

const OfficePage = lazyComponent(() => import('./OfficePage'), 'OfficePage')
export const OfficesPage = lazyComponent(() => import('./OfficesPage'), 'OfficesPage')

export const routes = [
  route('office', '/offices/:commune', ({ commune }) => <OfficePage key={commune} commune={commune} />),
]

export const topics = { office: 'province/communes#late-and-silent-offices' }
