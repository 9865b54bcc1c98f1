// Everything that isn't in the menu, in groups. A register says how much it holds, and a tool what it is for.
import { useSearchPage } from '../base/api/queries'
import { showCount } from '../base/format/number'
import { useWords } from '../base/i18n'
import { Chip } from '../base/ui/Chip'
import { Directory } from '../base/ui/Directory'
import { useMenu, type Entry } from './menu'
import type { Route } from '../base/ui/router'

const groups = ['registers', 'work', 'province', 'tools'] as const

/** The group of each entry that is neither a register nor a tool. */
const groupOfEntry: Record<string, (typeof groups)[number]> = {
  today: 'work',
  inbox: 'work',
  reminders: 'work',
  households: 'work',
  duplicates: 'work',
  morning: 'work',
  approvals: 'work',
  overview: 'work',
  directives: 'work',
  reports: 'work',
  posters: 'work',
  rules: 'province',
  registers: 'province',
  roadmap: 'province',
  asks: 'province',
}

const groupOf = ({ id, collection }: Entry) => (collection === undefined ? (groupOfEntry[id] ?? 'tools') : 'registers')

export function OtherPage({ route }: { route: Route }) {
  const { t } = useWords()
  const { others } = useMenu(route)
  const rowOf = (entry: Entry) => ({ ...entry, keywords: entry.hint, state: <State {...entry} /> })
  return (
    <Directory
      title={t('app.other')}
      searchHint={t('other.search')}
      groups={groups.map((group) => ({
        title: t(`other.group.${group}`),
        rows: others.filter((entry) => groupOf(entry) === group).map(rowOf),
      }))}
    />
  )
}

function State({ collection, count, hint }: Entry) {
  const { t } = useWords()
  if (collection !== undefined) return <Size collection={collection} />
  return count === undefined ? hint : <Chip tone="wait">{t('other.waiting', { n: count })}</Chip>
}

function Size({ collection }: { collection: string }) {
  const { t, language } = useWords()
  const total = useSearchPage(collection, { limit: 1 }).data?.total
  if (total === undefined) return null
  return total === 0 ? t('other.empty') : t('other.size', { count: total, n: showCount(total, language) })
}
