import { lazyComponent } from '../../base/loading'
import { route } from '../../base/ui/routes'

export const DirectivePage = lazyComponent(() => import('./DirectivePage'), 'DirectivePage')
export const DirectivesPage = lazyComponent(() => import('./DirectivesPage'), 'DirectivesPage')

export const routes = [route('directives', '/directives', () => <DirectivesPage />)]

export const topics = { directives: 'leader/README#figures-and-directives' }
