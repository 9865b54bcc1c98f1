import { lazyComponent } from '../../base/loading'
import { route, withSchema } from '../../base/ui/routes'

const RulesPage = lazyComponent(() => import('./RulesPage'), 'RulesPage')

export const SettingPage = lazyComponent(() => import('./SettingPage'), 'SettingPage')

export const routes = [route('rules', '/rules', () => withSchema((schema) => <RulesPage schema={schema} />))]

export const topics = { rules: 'province/communes#rules' }
