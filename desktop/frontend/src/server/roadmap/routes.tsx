import { lazyComponent } from '../../base/loading'

export const OfficeRoadmap = lazyComponent(() => import('./OfficeRoadmap'), 'OfficeRoadmap')
export const CountryRoadmap = lazyComponent(() => import('./CountryRoadmap'), 'CountryRoadmap')
export const RoadmapPage = lazyComponent(() => import('./RoadmapPage'), 'RoadmapPage')

export const topics = { roadmap: 'province/communes#the-roadmap' }
