// The office's hand-outs, or one of them.
import { useQuery } from '@tanstack/react-query'
import { readsRegisters } from '../../../base/api/changes'
import { useApi } from '../../../base/api/queries'
import { showDate } from '../../../base/format/time'
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { Loaded, Page } from '../../../base/ui/Page'
import { Table, type Column } from '../../../base/ui/Table'
import { TabBar } from '../../../base/ui/Tabs'
import { benefitsFirstTexts } from '../benefits/texts.first'
import { HouseholdTabs } from '../households/HouseholdTabs'
import { showAmount } from './amounts'
import { handoutsCalls, handoutsKey, type Handout } from './calls'
import { OneHandout } from './OneHandout'
import { handoutsPaths } from './paths'
import { handoutsTexts } from './texts'

const reads = readsRegisters(({ id }) => /^(handout|household|resident|damages|hamlets|person_)/.test(id))

export const HandoutsPage = ({ id }: { id: string | undefined }) => (id === undefined ? <All /> : <One id={id} />)

function One({ id }: { id: string }) {
  const api = useApi(handoutsCalls)
  const query = useQuery({ queryKey: [...handoutsKey, id], queryFn: () => api.handout(id), ...reads })
  return <Loaded query={query}>{(handout) => <OneHandout key={id} handout={handout} />}</Loaded>
}

function All() {
  const { t, language } = useWords(handoutsTexts, benefitsFirstTexts)
  const query = useQuery({ queryKey: handoutsKey, queryFn: useApi(handoutsCalls).handouts, ...reads })
  const columns: Column<Handout>[] = [
    {
      id: 'title',
      header: t('handouts.field.title'),
      value: ({ title }) => title || t('handouts.erased'),
      detail: ({ day, closed }) => dotted(showDate(day), closed && t('handouts.closed')),
    },
    ...(['review', 'unpaid', 'paid'] as const).map((id): Column<Handout> => ({
      id,
      header: t(`handouts.tab.${id}`),
      kind: 'number',
      value: (h) => h.totals[id],
    })),
    { id: 'out', header: t('handouts.pay'), value: (h) => showAmount(h, language, h.totals.low, h.totals.high) },
  ]
  return (
    <Page title={t('benefits.menu')} tabTitle={t('benefits.tab.handouts')} width="full">
      <TabBar>
        <HouseholdTabs chosen="handouts" text="" />
      </TabBar>
      <Table
        pageKeys
        label={t('benefits.tab.handouts')}
        columns={columns}
        rows={query.data?.items}
        error={query.error}
        rowKey={({ id }) => id}
        href={({ id }) => handoutsPaths.handout(id)}
        empty={t('handouts.none')}
      />
    </Page>
  )
}
