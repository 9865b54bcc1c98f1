// Everything that isn't in the menu, in groups. A register says how much it holds, and a tool what it is for.
import { useSearchPage } from '../base/api/queries'
import { showCount } from '../base/format/number'
import { useWords } from '../base/i18n'
import { Chip } from '../base/ui/Chip'
import { Directory } from '../base/ui/Directory'
import { useMenu } from './menu'
import type { Route } from '../base/ui/router'
import type { Entry } from '../base/ui/menu'
import { appTexts } from './texts'

/** The groups and their entries, in order. "*" stands for the registers that aren't named here, "?" for other pages. */
const groups = {
  registers: [
    'c/dossiers',
    'c/copies',
    'provinceDocuments',
    'c/documents',
    'c/outgoing',
    'c/petitions',
    'c/letters',
    'c/tasks',
    'schedule',
    'c/meetings',
    'c/conclusions',
    'registers',
    '*',
  ],
  people: [
    'hamletForms',
    'hamletQuestions',
    'households',
    'c/households',
    'c/residents',
    'c/payments',
    'c/hamlets',
    'duplicates',
  ],
  work: [
    'today',
    'reminders',
    'law',
    'overview',
    'scores',
    'reports',
    'yearEnd',
    'directives',
    'posters',
    'asks',
    'rules',
    'roadmap',
    'release',
  ],
  tools: ['demo', 'machine', 'stick', 'papers', 'access', 'settings', '?'],
}

const named = Object.values(groups).flat()
const groupIds = Object.keys(groups) as (keyof typeof groups)[]

const nameOf = ({ id, collection }: Entry) => (named.includes(id) ? id : collection === undefined ? '?' : '*')

export function OtherPage({ route }: { route: Route }) {
  const { t } = useWords(appTexts)
  const { others } = useMenu(route)
  const rowOf = (entry: Entry) => ({ ...entry, keywords: entry.hint, state: <State {...entry} /> })
  const rowsOf = (name: string) => others.filter((entry) => nameOf(entry) === name).map(rowOf)
  return (
    <Directory
      title={t('app.other')}
      searchHint={t('other.search')}
      groups={groupIds.map((id) => ({ title: t(`other.group.${id}`), rows: groups[id].flatMap(rowsOf) }))}
    />
  )
}

function State({ collection, count, hint }: Entry) {
  const { t } = useWords(appTexts)
  if (collection !== undefined) return <Size collection={collection} />
  return count === undefined ? hint : <Chip tone="wait">{t('other.waiting', { n: count })}</Chip>
}

function Size({ collection }: { collection: string }) {
  const { t, language } = useWords(appTexts)
  const total = useSearchPage(collection, { limit: 1 }).data?.total
  if (total === undefined) return null
  return total === 0 ? t('other.empty') : t('other.size', { count: total, n: showCount(total, language) })
}
