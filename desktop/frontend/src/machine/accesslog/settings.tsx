import { lazyComponent } from '../../base/loading'
import { everywhere, defineSettings } from '../../base/ui/settings'
import { useWords } from '../../base/i18n'
import { accessLogFirstTexts } from './texts.first'

export const settings = defineSettings(accessLogFirstTexts, {
  access: {
    Page: lazyComponent(() => import('./AccessPage'), 'AccessPage'),
    State: AccessState,
    label: 'settings.access',
    keywords: ['settings.accessHint'],
    topic: 'office/officers#the-access-log',
    at: everywhere,
  },
})

function AccessState() {
  return useWords(accessLogFirstTexts).t('access.kept')
}
