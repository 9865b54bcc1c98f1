import { lazyComponent } from '../../base/loading'
import { onlyAt, route } from '../../base/ui/routes'

export const OfficeRoadmap = lazyComponent(() => import('./OfficeRoadmap'), 'OfficeRoadmap')
export const CountryRoadmap = lazyComponent(() => import('./CountryRoadmap'), 'CountryRoadmap')
export const RoadmapPage = lazyComponent(() => import('./RoadmapPage'), 'RoadmapPage')
const ReleasePage = lazyComponent(() => import('./ReleasePage'), 'ReleasePage')

export const routes = onlyAt(
  'server',
  route('release', '/release', () => <ReleasePage />),
)

export const topics = { roadmap: 'province/communes#the-roadmap', release: 'province/updates' }
