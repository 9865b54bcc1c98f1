import { lazyComponent } from '../../base/loading'
import { belowCentre, defineSettings } from '../../base/ui/settings'
import { useSetting } from '../../base/api/settings'
import { useWords } from '../../base/i18n'
import { tokensCalls } from './calls'
import { tokensFirstTexts } from './texts.first'

export const settings = defineSettings(tokensFirstTexts, {
  tokens: {
    Page: lazyComponent(() => import('./TokensPage'), 'TokensPage'),
    State: TokensState,
    label: 'settings.tokens',
    keywords: ['settings.tokensHint'],
    topic: 'office/officers#other-programs',
    at: belowCentre,
  },
  api: {
    Page: lazyComponent(() => import('./ApiPage'), 'ApiPage'),
    State: ApiState,
    label: 'settings.api',
    keywords: ['settings.apiHint'],
    topic: 'office/officers#other-programs',
    at: belowCentre,
  },
})

function TokensState() {
  const { t } = useWords(tokensFirstTexts)
  const count = useSetting(tokensCalls, 'tokens').data?.tokens.filter(
    ({ revoked_ms }) => revoked_ms === undefined,
  ).length
  return count === 0 ? t('settings.state.noTokens') : count && t('settings.state.tokens', { count })
}

function ApiState() {
  return useWords(tokensFirstTexts).t('settings.state.api')
}
