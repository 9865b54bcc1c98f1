import { useNode } from '../../base/api/queries'
import { useSeesOnlyFigures } from '../../base/api/seat'
import { lazyComponent } from '../../base/loading'
import { Loaded } from '../../base/ui/Page'
import { route, NotFound } from '../../base/ui/routes'

const DemoPage = lazyComponent(() => import('./DemoPage'), 'DemoPage')
const MachinePage = lazyComponent(() => import('./MachinePage'), 'MachinePage')

export const routes = [route('machine', '/machine', () => <Machine />), route('demo', '/demo', () => <Demo />)]

export const topics = { machine: 'office/troubleshooting' }

function Machine() {
  return useSeesOnlyFigures() ? <NotFound /> : <MachinePage />
}

function Demo() {
  return <Loaded query={useNode()}>{({ demo }) => (demo ? <DemoPage /> : <NotFound />)}</Loaded>
}
