import { lazyComponent } from '../../../base/loading'
import { route, withSchema } from '../../../base/ui/routes'

const TemplatesPage = lazyComponent(() => import('./TemplatesPage'), 'TemplatesPage')

export const routes = [
  route('templates', '/templates/:register?', ({ register }) =>
    withSchema((schema) => <TemplatesPage schema={schema} register={register} />),
  ),
]

export const topics = { templates: 'officer/word#templates' }
