import { lazyComponent } from '../../base/loading'
import { route } from '../../base/ui/routes'

const StickPage = lazyComponent(() => import('./StickPage'), 'StickPage')

export const routes = [route('stick', '/stick', () => <StickPage />)]

export const topics = { stick: 'officer/README#send-data-by-usb-drive' }
