// What needs somebody reaches her by her rights: every kind of row on Today, for every set of roles, in every phase.
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { waitFor } from '@testing-library/react'
import { expect, it } from 'vitest'
import type { Right, Session, Task } from '../base/api/types'
import { useRowSources } from '../office/dossiers/reception/today/QueueList'
import { outgoing } from '../office/documents/outgoing/proposals'
import type { FakeApi } from '../testkit/calls'
import { boats, nodeState, schema as usualSchema } from '../testkit/pack'
import { draw, fakeApi } from '../testkit/render'
import { useMenu } from './menu'
import { useMatchedRoute } from './routes'

/** The items of a list at the top of one of the program's YAML files, each as its text. */
function itemsOf(file: string, key: string): string[] {
  const list = new RegExp(`^${key}:\\n([^]*?)(?=^\\w|$(?![^]))`, 'm').exec(readFileSync(`../../${file}`, 'utf8'))
  return list?.[1]?.split(/^ {2}- /m).slice(1) ?? []
}

const valueIn = (item: string, key: string) => new RegExp(`^ *${key}: \\[?([^\\]\\n]*)`, 'm').exec(item)?.[1]
const listIn = (item: string, key: string) => valueIn(item, key)?.split(', ') ?? []

const roles = itemsOf('node/packs/commune/00-pack.yaml', 'roles').filter((role) => !valueIn(role, 'province'))
const phases = itemsOf('deploy/roadmap/roadmap.yaml', 'phases')

const sessions = roles
  .reduce<string[][]>((sets, role) => [...sets, ...sets.map((set) => [...set, role])], [[]])
  .map((set): Session => {
    const desk = (['counter', 'specialist'] as const).find((one) => set.some((role) => valueIn(role, 'desk') === one))
    return {
      officer: { id: 'o', name: 'O' },
      password_set: true,
      by_code: false,
      roles: set.map((role) => valueIn(role, 'id') ?? ''),
      rights: [...new Set(set.flatMap((role) => listIn(role, 'rights')))] as Right[],
      leads: set.some((role) => valueIn(role, 'oversees') === 'true'),
      ...(desk && { desk }),
    }
  })

type Sources = ReturnType<typeof useRowSources>
type Kind = { mayAct: (session: Session) => boolean; texts: string[]; answers: Partial<FakeApi> }

const reads = ({ rights }: Session) => rights.includes('read')
const writes = ({ rights }: Session) => rights.includes('write')
const leads = (session: Session) => session.leads === true
const answer = (value: unknown) => () => Promise.resolve(value as never)

const task = (who: string): Task => ({
  ...{ collection: 'boats', id: who, version: 'v1', who, code: who, about: '', status: null, missing: [], phone: '' },
  ...{ due: null, due_ms: nodeState.now_ms, next: null },
})
const leaderRows: FakeApi['leaderRows'] = (of) =>
  Promise.resolve({ rows: [{ task: task(`row-${of}`), steps: [], why: [], commune: '', date_ms: null }], more: false })
const scoresWaiting = answer({
  periods: [{ period: '2026-11', sheets: 2 }],
  with_heads: [{ period: '2026-10', sheets: 3 }],
  changed: [{ period: '2026-09', key: 'k' }],
})
const requests = [{ id: 'q', title: 'due-request', answered: 1, hamlets: 2 }]
const hamletCounts = answer({ in_use: true, waiting: 77, settled: 0, requests })
const inbox = { forks: 0, refused: 0, edited: 0, late: 0, numbers: 0, overfull: 0, conflicts: 4, counted_to: 1000 }
const directives = [
  { id: 'a', text: 'new-directive', reminded: false },
  { id: 'b', text: 'reminded-directive', reminded: true },
]

/** Where a kind is for whoever reads, the node itself sends only those rows that are hers. */
const kinds: Record<keyof Sources['errands'] | keyof Sources['others'], Kind> = {
  directives: {
    mayAct: writes,
    texts: directives.map(({ text }) => text),
    answers: { awaitedDirectives: answer({ directives, received: 2 }), directives: answer({ directives: [] }) },
  },
  reports: {
    mayAct: writes,
    texts: ['owed-report'],
    answers: { reports: answer([{ id: 'r', title: 'owed-report', missing: 1, due_ms: 0 }]) },
  },
  sheets: { mayAct: reads, texts: ['11/2026'], answers: { scoresWaiting } },
  headsSheets: { mayAct: reads, texts: ['10/2026'], answers: { scoresWaiting } },
  changedSheets: { mayAct: reads, texts: ['9/2026'], answers: { scoresWaiting } },
  hamletForms: {
    mayAct: writes,
    texts: ['77 '],
    answers: { hamletCounts },
  },
  hamletQuestions: {
    mayAct: writes,
    texts: ['due-request'],
    answers: { hamletCounts },
  },
  yearEnd: { mayAct: leads, texts: ['Còn 7 sổ chưa khóa'], answers: { booksDue: answer({ year: 2025, open: 7 }) } },
  documents: {
    mayAct: writes,
    texts: ['arrived-document'],
    answers: {
      search: answer({ items: [], total: 0, next: null }),
      arrivals: answer({ total: 1, first: [{ collection: 'd', id: 'd', number: '1', subject: 'arrived-document' }] }),
    },
  },
  approvals: { mayAct: reads, texts: ['row-approvals'], answers: { leaderRows } },
  urgent: { mayAct: leads, texts: ['row-urgent'], answers: { leaderRows } },
  messages: { mayAct: writes, texts: ['4 việc cần quyết định'], answers: { inboxCounts: answer(inbox) } },
  reminders: {
    mayAct: reads,
    texts: ['55 '],
    answers: { reminders: answer({ as_of_ms: 0, items: [], counts: { nobody: 55 }, total: 55, partial: false }) },
  },
  drafts: {
    mayAct: writes,
    texts: ['parked-draft'],
    answers: { drafts: answer([{ key: 'k', title: 'parked-draft', address: '/c/boats/new', at_ms: 0 }]) },
  },
}

const schema = {
  ...usualSchema,
  collections: [boats, ...['score_rules', 'hamlet_questions', outgoing].map((id) => ({ ...boats, id }))],
}

function FirstPage() {
  const { route, page } = useMatchedRoute()
  const { menu, others } = useMenu(route)
  return <main data-places={[...menu, ...others].map(({ id }) => id).join(' ')}>{page}</main>
}

it('tries the kinds of rows, the roles and the phases that the program has', async () => {
  function Kinds() {
    const { errands, others } = useRowSources(schema, 1, false)
    return (
      <output>
        {Object.keys({ ...errands, ...others })
          .sort()
          .join()}
      </output>
    )
  }
  await draw(<Kinds />)
  expect(document.querySelector('output')?.textContent).toBe(Object.keys(kinds).sort().join())
  expect(sessions.some((one) => leads(one) && one.desk === 'counter' && writes(one))).toBe(true)
  expect(phases.flatMap((phase) => listIn(phase, 'pages'))).toContain('directives')
})

/** The ID of the queue by which the province sees that a kind of row waits too long, or else why it has none. */
const queues: Record<keyof typeof kinds, string | { none: string }> = {
  directives: 'directives',
  sheets: 'score-sheets',
  headsSheets: 'score-sheets',
  hamletForms: 'hamlet-forms',
  hamletQuestions: 'hamlet-answers',
  yearEnd: 'books',
  documents: 'arrivals',
  approvals: 'approval',
  messages: 'decisions',
  reminders: 'nobody',
  reports: { none: 'The province names a report from its deadline on.' },
  urgent: { none: 'The province names urgent work from its deadline on.' },
  changedSheets: { none: 'It is news for one officer, and nobody has to act.' },
  drafts: { none: "They are one officer's own, and never leave her machine." },
}

it.each(Object.values(queues).filter((id) => typeof id === 'string'))('has the queue %s in the program', (id) => {
  const declaration = `(ID: |queue\\()"${id}", (Days: )?[0-9]`
  expect(spawnSync('grep', ['-rqE', '--include=*.go', declaration, '../../node/office']).status).toBe(0)
})

/** Sets of roles that give the same session are one case, because the page never looks at the roles' names. */
const distinct = new Map(sessions.toReversed().map((one) => [[one.rights.toSorted(), one.leads, one.desk].join(), one]))

const cases = [...distinct.values()]
  .filter((session) => Object.values(kinds).some(({ mayAct }) => mayAct(session)))
  .flatMap((session) => phases.map((_, i) => [session.roles.join(' + '), i + 1, session] as const))

it.each(cases)('shows %s in phase %i every row that she may act on', async (_, phase, session) => {
  const later = phases.slice(phase).flatMap((one) => listIn(one, 'pages'))
  const roadmap = { phases: [], phase, since: '', lacks: [], news: [], later }
  const answers = Object.values(kinds).reduce((all, kind) => ({ ...all, ...kind.answers }), {})
  const officeAsks = answer({ asks: [], helps: [], unseen_rules: 0, roadmap })
  await draw(<FirstPage />, {
    api: fakeApi({ ...answers, officeAsks, session: answer(session), schema: answer(schema) }),
  })
  const shown = (text: string) => document.querySelector('table[aria-label="Cần làm"]')?.textContent.includes(text)
  const wanted = Object.entries(kinds).map(([name, kind]) => [name, kind.mayAct(session)])
  await waitFor(() =>
    expect(Object.entries(kinds).map(([name, { texts }]) => [name, texts.every(shown)])).toEqual(wanted),
  )
  expect(document.querySelector('main')?.dataset.places).toContain('directives')
})
