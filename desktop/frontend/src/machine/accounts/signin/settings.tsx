import { lazyComponent } from '../../../base/loading'
import { everywhere, defineSettings } from '../../../base/ui/settings'
import { signInTexts } from './texts'

export const settings = defineSettings(signInTexts, {
  signin: {
    Page: lazyComponent(() => import('./RulesPage'), 'SignInRulesPage'),
    label: 'settings.signin',
    keywords: ['settings.signinHint'],
    topic: 'office/signing-in',
    at: everywhere,
  },
})
