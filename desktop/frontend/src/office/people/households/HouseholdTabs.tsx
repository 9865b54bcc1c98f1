// The tabs of Hộ dân: the review of benefits, and the lists of the three registers behind it.
import { useSchema } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { firstState } from '../../../base/schema/search'
import { navigate, paths } from '../../../base/ui/router'
import { Tabs } from '../../../base/ui/Tabs'
import { useListMemory } from '../../../feature/list/memory'
import { benefitsPaths } from '../benefits/paths'
import { benefitsFirstTexts } from '../benefits/texts.first'
import { householdRegisters } from './registers'

type Tab = 'review' | (typeof householdRegisters)[number]

/** What she is searching for goes with her to another register's tab. */
export function HouseholdTabs({ chosen, text }: { chosen: string; text: string }) {
  const { t } = useWords(benefitsFirstTexts)
  const { remember } = useListMemory()
  const collections = useSchema().data?.collections ?? []
  const tabs: Tab[] = ['review', ...householdRegisters.filter((name) => collections.some(({ id }) => id === name))]
  const choose = (tab: Tab) => {
    if (tab === chosen) return
    if (tab !== 'review' && text !== '') remember(tab, { ...firstState(), text })
    navigate(tab === 'review' ? benefitsPaths.households : paths.list(tab))
  }
  return (
    <Tabs<Tab>
      name={t('benefits.menu')}
      options={tabs}
      chosen={tabs.find((tab) => tab === chosen)}
      words={(tab) => t(`benefits.tab.${tab}`)}
      choose={choose}
    />
  )
}
