import { lazyComponent } from '../../base/loading'
import { route } from '../../base/ui/routes'

const FigurePage = lazyComponent(() => import('./FigurePage'), 'FigurePage')
export const KpiPage = lazyComponent(() => import('./KpiPage'), 'KpiPage')
const MorningPage = lazyComponent(() => import('./MorningPage'), 'MorningPage')

export const overviewPaths = {
  kpi: '/kpi',
  morning: '/morning',
  figure: (id: string) => `/figures/${encodeURIComponent(id)}`,
}

export const routes = [
  route('morning', '/morning', () => <MorningPage />),
  route('kpi', '/kpi', () => <KpiPage />),
  route('figure', '/figures/:id', ({ id }) => <FigurePage key={id} id={id} />),
]

export const topics = {
  morning: 'leader/README',
  kpi: 'leader/README#figures-and-directives',
  figure: 'leader/README#figures-and-directives',
}
