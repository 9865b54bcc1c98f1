import { expect, it } from 'vitest'
import type { Seat } from '../base/api/seat'
import { anchorsOf, locate } from '../base/manual/pages'
import type { Route } from '../base/ui/router'
import { allTopics, topicOf } from './topics'

// The pages that come before a session name their topics themselves.
const entrances = import.meta.glob<string>(
  '../{machine/accounts/signin,machine/keys/protection,peers/joining/setup}/*.tsx',
  {
    query: '?raw',
    import: 'default',
    eager: true,
  },
)
const ofEntrances = Object.values(entrances).flatMap((source) => source.match(/(?<=topic.*['"])\w+\/[\w#-]+/g) ?? [])

it.each([...new Set([...allTopics, ...ofEntrances])])('the manual has the topic %s in both languages', (topic) => {
  for (const { path, anchor } of [locate(topic, 'vi'), locate(topic, 'en')]) {
    expect(anchorsOf(path)).not.toEqual([])
    expect(anchor !== '').toBe(topic.includes('#'))
  }
})

it.each<[Route, Seat, string, string]>([
  [{ page: 'home' }, 'officer', 'officer/README', ''],
  [{ page: 'home' }, 'province', 'province/communes', ''],
  [{ page: 'record', collection: 'dossiers' }, 'officer', 'officer/dossiers', 'work-on-a-dossier'],
  [{ page: 'import', collection: 'dossiers' }, 'officer', 'officer/registers', 'excel'],
  [{ page: 'list', collection: 'copies' }, 'leader', 'officer/registers', 'certification'],
  [{ page: 'list', collection: 'constructor' }, 'officer', 'officer/registers', 'petitions-tasks-and-other-registers'],
  [{ page: 'settings', part: 'backup' }, 'officer', 'office/backups', ''],
  [{ page: 'settings', part: 'backup' }, 'province', 'province/backups', ''],
  [{ page: 'settings', part: 'keys' }, 'province', 'office/protection', ''],
  [{ page: 'unknown' }, 'officer', 'README', ''],
])('help on %j for the %s opens %s', (route, seat, page, anchor) =>
  expect(locate(topicOf(route, seat), 'en')).toEqual({ path: `/docs/${page}.md`, anchor }),
)

it("help on the centre's first page is about the centre, and on its settings about a server", () => {
  expect(topicOf({ page: 'home' }, 'province', true)).toBe('centre/README')
  expect(topicOf({ page: 'settings', part: 'backup' }, 'province', true)).toBe('province/backups')
})
