import { lazyComponent } from '../../base/loading'
import { route } from '../../base/ui/routes'

const ApprovalsPage = lazyComponent(() => import('./Approvals'), 'ApprovalsPage')
const FigurePage = lazyComponent(() => import('./FigurePage'), 'FigurePage')
export const KpiPage = lazyComponent(() => import('./KpiPage'), 'KpiPage')
const MorningPage = lazyComponent(() => import('./MorningPage'), 'MorningPage')

export const overviewPaths = {
  kpi: '/kpi',
  morning: '/morning',
  approvals: '/approvals',
  figure: (id: string) => `/figures/${encodeURIComponent(id)}`,
}

export const routes = [
  route('morning', '/morning', () => <MorningPage />),
  route('approvals', '/approvals', () => <ApprovalsPage />),
  route('kpi', '/kpi', () => <KpiPage />),
  route('figure', '/figures/:id', ({ id }) => <FigurePage key={id} id={id} />),
]

export const topics = {
  morning: 'leader/README',
  approvals: 'leader/README',
  kpi: 'leader/README#figures-and-directives',
  figure: 'leader/README#figures-and-directives',
}
