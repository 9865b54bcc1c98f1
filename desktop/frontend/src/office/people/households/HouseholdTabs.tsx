// The tabs of Hộ dân: the review of benefits, the lists of the three registers behind it, and the hand-outs.
import { useRights, useSchema } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { firstState } from '../../../base/schema/search'
import { navigate, paths } from '../../../base/ui/router'
import { Tabs } from '../../../base/ui/Tabs'
import { useListMemory } from '../../../feature/list/memory'
import { usePensionCounts } from '../benefits/findings'
import { benefitsPaths } from '../benefits/paths'
import { benefitsFirstTexts } from '../benefits/texts.first'
import { handoutsPaths } from '../handouts/paths'

const order = ['households', 'residents', 'review', 'payments', 'handouts'] as const

type Tab = (typeof order)[number]

/** What she is searching for goes with her to another register's tab. */
export function HouseholdTabs({ chosen, text }: { chosen: string; text: string }) {
  const { t } = useWords(benefitsFirstTexts)
  const { remember } = useListMemory()
  const collections = useSchema().data?.collections ?? []
  const tabs: Tab[] = order.filter((tab) => tab === 'review' || collections.some(({ id }) => id === tab))
  const waiting = usePensionCounts(useRights().may('figures')).data?.waiting
  const choose = (tab: Tab) => {
    if (tab === chosen) return
    if (tab === 'handouts') return navigate(handoutsPaths.handouts)
    if (tab !== 'review' && text !== '') remember(tab, { ...firstState(), text })
    navigate(tab === 'review' ? benefitsPaths.households : paths.list(tab))
  }
  return (
    <Tabs<Tab>
      name={t('benefits.menu')}
      options={tabs}
      chosen={tabs.find((tab) => tab === chosen)}
      words={(tab) => t(`benefits.tab.${tab}`)}
      count={(tab) => (tab === 'review' && waiting) || undefined}
      choose={choose}
    />
  )
}
