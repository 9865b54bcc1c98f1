import { lazyComponent } from '../../base/loading'
import { route } from '../../base/ui/routes'

const RegisterPage = lazyComponent(() => import('./RegisterPage'), 'RegisterPage')
const RegistersPage = lazyComponent(() => import('./RegistersPage'), 'RegistersPage')
const EditorPage = lazyComponent(() => import('./editor/EditorPage'), 'EditorPage')

export const definitionsPaths = {
  /** The registers that a province has defined: their list, who has one, and its editor. */
  registers: '/registers',
  register: (id: string) => `/registers/${encodeURIComponent(id)}`,
  newRegister: '/registers/new',
  editRegister: (id: string) => `/registers/${encodeURIComponent(id)}/edit`,
}

export const routes = [
  route('registers', '/registers', () => <RegistersPage />),
  route('registers', '/registers/new', () => <EditorPage key="" />),
  route('registers', '/registers/:id/edit', ({ id }) => <EditorPage key={id} id={id} />),
  route('registers', '/registers/:id', ({ id }) => <RegisterPage key={id} id={id} />),
]

export const topics = { registers: 'province/registers' }
