import { lazyComponent } from '../../base/loading'
import { route, withSchema } from '../../base/ui/routes'

const TemplatesPage = lazyComponent(() => import('./TemplatesPage'), 'TemplatesPage')

export const templatesPaths = {
  /** The page of Word templates, which officers who don't manage the office can read too. */
  templates: (register: string) => `/templates/${encodeURIComponent(register)}`,
}

export const routes = [
  route('templates', '/templates/:register?', ({ register }) =>
    withSchema((schema) => <TemplatesPage schema={schema} register={register} />),
  ),
]

export const topics = { templates: 'officer/word#templates' }
