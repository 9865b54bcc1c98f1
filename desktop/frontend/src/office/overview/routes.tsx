import { lazyComponent } from '../../base/loading'
import { route } from '../../base/ui/routes'

const FigurePage = lazyComponent(() => import('./FigurePage'), 'FigurePage')
export const KpiPage = lazyComponent(() => import('./KpiPage'), 'KpiPage')
export const MorningPage = lazyComponent(() => import('./MorningPage'), 'MorningPage')

export const routes = [
  route('kpi', '/kpi', () => <KpiPage />),
  route('figure', '/figures/:id', ({ id }) => <FigurePage key={id} id={id} />),
]

export const topics = {
  kpi: 'leader/README#figures-and-directives',
  figure: 'leader/README#figures-and-directives',
}
