import { lazyComponent } from '../../base/loading'
import { route, withSchema } from '../../base/ui/routes'

const PersonPage = lazyComponent(() => import('./PersonPage'), 'PersonPage')

export const householdsPaths = {
  /** Whom one of their records names. */
  person: (collection: string, id: string) => `/people/${encodeURIComponent(collection)}/${encodeURIComponent(id)}`,
}

export const routes = [
  route('person', '/people/:collection/:id', ({ collection, id }) =>
    withSchema((schema) => <PersonPage key={id} schema={schema} collection={collection} id={id} />),
  ),
]

export const topics = { person: 'office/privacy#a-citizens-request' }
