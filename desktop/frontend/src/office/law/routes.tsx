import { lazyComponent } from '../../base/loading'
import { route } from '../../base/ui/routes'

const LawPage = lazyComponent(() => import('./LawPage'), 'LawPage')
const TextPage = lazyComponent(() => import('./TextPage'), 'TextPage')

export const routes = [
  route('law', '/law', () => <LawPage />),
  route('law', '/law/:text/:article?', ({ text, article }) => <TextPage key={text} id={text} part={article} />),
]

export const topics = { law: 'officer/law' }
