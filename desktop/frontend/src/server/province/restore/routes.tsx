import { lazyComponent } from '../../../base/loading'
import { onlyAt, route } from '../../../base/ui/routes'

const HandedBackPage = lazyComponent(() => import('./HandedBackPage'), 'HandedBackPage')

export const routes = onlyAt(
  'server',
  route('handedBack', '/handed-back', () => <HandedBackPage />),
)

export const topics = { handedBack: 'province/backups#if-the-backups-lack-the-latest-decisions' }
