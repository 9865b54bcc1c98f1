import { lazyComponent } from '../../../base/loading'
import { onlyAt, route } from '../../../base/ui/routes'

const RegisterPage = lazyComponent(() => import('./RegisterPage'), 'RegisterPage')
const RegistersPage = lazyComponent(() => import('./RegistersPage'), 'RegistersPage')
const EditorPage = lazyComponent(() => import('./editor/EditorPage'), 'EditorPage')

export const routes = onlyAt(
  'server',
  route('registers', '/registers', () => <RegistersPage />),
  route('registers', '/registers/new', () => <EditorPage key="" />),
  route('registers', '/registers/:id/edit', ({ id }) => <EditorPage key={id} id={id} />),
  route('registers', '/registers/:id', ({ id }) => <RegisterPage key={id} id={id} />),
)

export const topics = { registers: 'province/registers' }
