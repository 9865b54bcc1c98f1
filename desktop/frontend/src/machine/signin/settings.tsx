import { lazyComponent } from '../../base/loading'
import { everywhere, defineSettings } from '../../base/ui/settings'
import { useWords } from '../../base/i18n'
import { useRules } from './queries'
import { signInTexts } from './texts'

export const settings = defineSettings(signInTexts, {
  signin: {
    Page: lazyComponent(() => import('./RulesPage'), 'SignInRulesPage'),
    State: SignInRulesState,
    label: 'settings.signin',
    keywords: ['settings.signinHint'],
    topic: 'office/signing-in',
    at: everywhere,
  },
})

function SignInRulesState() {
  const { t } = useWords(signInTexts)
  const rules = useRules().data
  return rules && (rules.enforced ? t('signInRules.state', { minutes: rules.idle_minutes }) : t('signInRules.stateOff'))
}
