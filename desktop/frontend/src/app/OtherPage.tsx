// Everything that isn't in the menu, in groups. A register says how much it holds, and a tool what it is for.
import { useSearchPage } from '../base/api/queries'
import { showCount } from '../base/format/number'
import { useWords } from '../base/i18n'
import { Chip } from '../base/ui/Chip'
import { Directory } from '../base/ui/Directory'
import { useMenu, type Entry } from './menu'
import type { Route } from '../base/ui/router'

/**
 * The groups, their topics, and each topic's entries, the most used first. There are ten topics, so nobody sees more
 * entries than that. "*" stands for the registers that aren't named here, and "?" for any other page.
 */
const groups = {
  registers: [
    ['c/dossiers', 'c/copies'],
    ['c/petitions', 'c/letters'],
    ['c/tasks', 'c/meetings', 'c/conclusions'],
    ['provinceDocuments', 'c/documents', 'c/outgoing'],
    ['households', 'c/households', 'c/residents', 'c/payments', 'c/hamlets', 'duplicates'],
    ['registers', '*'],
  ],
  work: [
    ['today', 'morning', 'reminders', 'approvals', 'inbox'],
    ['overview', 'scores', 'reports', 'directives', 'posters'],
    ['asks', 'rules', 'roadmap'],
  ],
  tools: [['demo', 'machine', 'stick', 'papers', 'access', 'settings', '?']],
}

const named = Object.values(groups).flat(2)
const groupIds = Object.keys(groups) as (keyof typeof groups)[]

/** So few entries are all shown. */
const unfoldedAtMost = 10

const nameOf = ({ id, collection }: Entry) => (named.includes(id) ? id : collection === undefined ? '?' : '*')

/** What has work waiting is never folded away behind what has none. */
const waitingFirst = (entries: Entry[]) => [
  ...entries.filter(({ count }) => count !== undefined),
  ...entries.filter(({ count }) => count === undefined),
]

export function OtherPage({ route }: { route: Route }) {
  const { t } = useWords()
  const { others } = useMenu(route)
  const rowOf = (entry: Entry) => ({ ...entry, keywords: entry.hint, state: <State {...entry} /> })
  const topicsOf = (names: string[]) => {
    const rows = waitingFirst(names.flatMap((name) => others.filter((entry) => nameOf(entry) === name))).map(rowOf)
    return others.length > unfoldedAtMost ? [rows] : rows.map((row) => [row])
  }
  return (
    <Directory
      title={t('app.other')}
      searchHint={t('other.search')}
      groups={groupIds.map((id) => ({ title: t(`other.group.${id}`), topics: groups[id].flatMap(topicsOf) }))}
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
