// How the settings' registers and the province's rules stand now. A row says nothing until its answer has come.
import { useSearchPage } from '../../base/api/queries'
import type { Collection } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { standing } from '../../office/rules/describe'
import { useOfficeDay, useSetting } from '../../base/api/settings'
import { rulesCalls } from '../../office/rules/calls'
import { numberingTexts } from '../../office/numbering/texts'
import { settingsTexts } from './texts'

/** The number of the province's rules that hold today, of one kind or of all. */
function useRuleCount(kind?: string): number | undefined {
  const today = useOfficeDay()
  const { data } = useSetting(rulesCalls, 'rules')
  return data?.rules.filter((rule) => {
    const its = data.kinds.find(({ id }) => id === rule.kind && (kind === undefined || id === kind))
    return its !== undefined && standing(its, rule, today) === 'holds'
  }).length
}

/** A register of the settings: its only record, or how much the office and its province have set. */
export function RegisterState({ collection }: { collection: Collection }) {
  const { t } = useWords(settingsTexts, numberingTexts)
  const page = useSearchPage(collection.id, { limit: 1 }).data
  const ruled = useRuleCount(collection.id) ?? 0
  if (page === undefined) return null
  if (collection.single === true) return page.items[0]?.title ?? t('settings.state.notSet')
  if (collection.id === 'departments') return t('settings.state.departments', { count: page.total })
  const said = [
    ...(page.total > 0 ? [t('settings.state.own', { count: page.total })] : []),
    ...(ruled > 0 ? [t('settings.state.ruled', { count: ruled })] : []),
  ]
  if (said.length > 0) return said.join(' · ')
  return t(collection.defaults?.length ? 'settings.state.defaults' : 'settings.state.nothingOwn')
}

export function RulesState() {
  const { t } = useWords(settingsTexts)
  const count = useRuleCount()
  return count !== undefined && t('settings.state.rules', { count })
}
