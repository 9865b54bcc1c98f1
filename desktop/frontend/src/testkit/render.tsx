// Draws a page over an API whose answers the test gives.
import { MantineProvider } from '@mantine/core'
import { QueryClientProvider } from '@tanstack/react-query'
import { render } from '@testing-library/react'
import type { ReactNode } from 'react'
import { vi } from 'vitest'
import type { Session } from '../base/api/types'
import { Problem } from '../base/api/problem'
import { ApiProvider, createQueryClient } from '../base/api/queries'
import { Notices } from '../base/ui/notices'
import { startI18n, type Language } from '../base/i18n'
import { ListMemory } from '../feature/list/memory'
import { fakeAsks } from './asks'
import { boat, nodeState, schema } from './pack'
import { fakeProtection } from './protection'
import type { FakeApi } from './calls'
import type { Calls } from '../base/api/calls'

const refuse = () => Promise.reject(new Problem('internal', 500, 'the test gave no answer'))

const usualAnswers = (): Partial<FakeApi> => ({
  isDemo: () => Promise.resolve(false),
  isPractice: () => Promise.resolve(false),
  setupNeeded: () => Promise.resolve(false),
  whose: () => Promise.resolve('Xã Mường Pồn · Hộp xã'),
  communes: () => Promise.resolve([]),
  setupDraft: () => Promise.resolve({}),
  keepSetupDraft: () => Promise.resolve({ values: {} }),
  backupPlaces: () => Promise.resolve([]),
  checkFirstPassword: () => Promise.resolve({ guessable: false }),
  arriving: () => Promise.resolve(null),
  revoked: () => Promise.resolve(null),
  rollback: () => Promise.resolve({ incomplete: false, may_be_moved: false }),
  clock: () => Promise.resolve({ now_ms: 0, system_ms: 0, earliest_ms: 0, may_set: false }),
  lostFiles: () => Promise.resolve({ count: 0, files: [], mark: '' }),
  allowance: () =>
    Promise.resolve({
      limit_mb: 0,
      renewal_day: 1,
      renews_ms: 0,
      used_bytes: 0,
      low: false,
      main_low: false,
      backlog: { uploads: 0, upload_bytes: 0, downloads: 0, update: false },
    }),
  enterSticks: () => Promise.resolve([]),
  reports: () => Promise.resolve([]),
  ownForms: () => Promise.resolve([]),
  previewStaff: () => Promise.resolve({ rows: [] }),
  fromCentre: () => Promise.resolve({ messages: [] }),
  provinceAdvice: () => Promise.resolve({ items: [] }),
  nextSteps: () => Promise.resolve({ done: 0, communes: [] }),
  emergencies: () => Promise.resolve({ emergencies: [] }),
  hamletCounts: () => Promise.resolve({ in_use: false, waiting: 0, settled: 0 }),
  hamletDangers: () => Promise.resolve({ hamlets: [] }),
  centreNotice: () => Promise.resolve({ title: '', joined: false, on: false, acknowledged: false }),
  assignees: () => Promise.resolve({ officers: [] }),
  openWork: () => Promise.resolve({ rows: [] }),
  pendingRegisters: () => Promise.resolve({ waiting: [], unusable: [] }),
  duplicates: () => Promise.resolve({ pairs: [], total: 0, by_hamlet: {} }),
  duplicateDecisions: () => Promise.resolve({ decisions: [], more: false }),
  mergedResidents: () => Promise.resolve({ ids: [] }),
  certificates: () => Promise.resolve({ items: [] }),
  firewall: () => Promise.resolve({ state: 'clear' as const, ports: [] }),
  blocking: () => Promise.resolve({}),
  numbering: () => Promise.resolve({ today: '2026-11-23', series: [], duplicates: [], machines: [] }),
  dispatchStatus: () => Promise.resolve({ addressees: [], choices: [] }),
  arrivals: () => Promise.resolve({ total: 0, first: [] }),
  dispatchOrigin: () => Promise.resolve({ recalls: [] }),
  recordEncryption: () => Promise.resolve({ encrypts: false, marked: [], waiting: [] }),
  markingNeed: () => Promise.resolve({ unmarked: false }),
  ...fakeProtection(),
  joinCode: () =>
    Promise.resolve({ state: 'looking' as const, code: 'ABCD-EFGH', office: '', words: [], problem: null }),
  uninvite: () => Promise.resolve(undefined),
  officers: () => Promise.resolve([{ id: 'o1', name: 'Lò Thị Hòa' }]),
  session: () =>
    Promise.resolve<Session>({
      officer: { id: 'o1', name: 'Lò Thị Hòa' },
      password_set: true,
      by_code: false,
      roles: ['mot-cua'],
      rights: ['read', 'write', 'figures', 'manage'],
    }),
  machines: () => Promise.resolve([]),
  keys: () => Promise.resolve({ slots: [], protection: nodeState.protection }),
  backups: () => Promise.resolve({ last: null, places: [] }),
  attendance: () => Promise.resolve([]),
  dailyBackups: () => Promise.resolve({ destinations: [], drives: [], keep: 30 }),
  workFields: () => Promise.resolve([]),
  provinces: () => Promise.resolve([]),
  joinedCommunes: () => Promise.resolve([]),
  ...fakeAsks(),
  webSettings: () => Promise.resolve({}),
  provinceMachines: () => Promise.resolve([]),
  provinceMembers: () => Promise.resolve({ state: 'alone' as const, spare: 0, dir: '', centre: null, members: [] }),
  acts: () => Promise.resolve({ acts: [], total: 0 }),
  promised: () => Promise.resolve([]),
  officeOfficers: () => Promise.resolve([]),
  signOut: () => Promise.resolve(undefined),
  namesHidden: () => Promise.resolve(false),
  abandonSession: () => Promise.resolve(undefined),
  reportActivity: () => Promise.resolve(undefined),
  atOffice: () => Promise.resolve(true),
  sharedPasswords: () =>
    Promise.resolve({ shares: false, passwords: 0, behind: [], machines: [], with_password: [], with_slip: [] }),
  officerReviews: () => Promise.resolve([]),
  nameCollisions: () => Promise.resolve([]),
  unreadNotices: () => Promise.resolve([]),
  node: () => Promise.resolve(nodeState),
  schema: () => Promise.resolve(schema),
  search: () => Promise.resolve({ items: [boat()], total: 1, next: null, as_of_ms: nodeState.now_ms }),
  record: () => Promise.resolve(boat()),
  deleted: () => Promise.resolve({ items: [], total: 0, next: null }),
  similar: () => Promise.resolve([]),
  preview: () => Promise.resolve({ warnings: [], fee: null, fee_basis: '' }),
  datesWaiting: () => Promise.resolve({ waiting: false }),
  cash: () => Promise.resolve({ total: 0, damaged: 0, payments: [], takings: [] }),
  recordCash: () => Promise.resolve({ version: 'v1', held: 0, refunded: 0, entries: [] }),
  leaderRows: () => Promise.resolve({ rows: [], more: false }),
  awaitedDirectives: () => Promise.resolve({ directives: [], received: 0 }),
  booksDue: () => Promise.resolve({ year: 2025, open: 0 }),
  scoresWaiting: () => Promise.resolve({ periods: [] }),
  procedures: () => Promise.resolve([]),
  registeredFile: () => Promise.resolve({ id: '' }),
  unreadDocuments: () => Promise.resolve({ ids: [] }),
  unreadFiles: () => Promise.resolve({ files: [], stale: false }),
  people: () => Promise.resolve([]),
  drafts: () => Promise.resolve([]),
  keepForm: () => Promise.resolve(undefined),
  dropForm: () => Promise.resolve(undefined),
  history: () => Promise.resolve({ saves: [], total: 0, next: null, older: false, damaged: 0 }),
  inboxCounts: () =>
    Promise.resolve({
      forks: 0,
      refused: 0,
      edited: 0,
      late: 0,
      numbers: 0,
      overfull: 0,
      conflicts: 0,
      counted_to: 1000,
    }),
  inbox: () => Promise.resolve({ items: [], next: null }),
  findings: () => Promise.resolve({ items: [] }),
  unitTiles: () => Promise.resolve([]),
  sticks: () => Promise.resolve({ sticks: [], readers: [], ready: true }),
  today: () => Promise.resolve({ as_of_ms: nodeState.now_ms, heaps: [], tasks: [], total: 0 }),
  question: () => Promise.resolve({ readings: [] }),
  find: () => Promise.resolve({ groups: [], readings: [] }),
  reminders: () => Promise.resolve({ as_of_ms: nodeState.now_ms, items: [], counts: {}, total: 0, partial: false }),
})

/** An API that knows one node, one schema and one boat. It refuses any other call that the test doesn't answer. */
export function fakeApi<More extends Calls = Calls>(answers: NoInfer<Partial<FakeApi & ReturnType<More>>> = {}) {
  const usual: Record<string, ((...args: never[]) => unknown) | undefined> = usualAnswers()
  // A usual answer becomes a mock when it is first read. Vitest keeps each mock for good, and a test needs only a few.
  const get = (given: Record<string | symbol, unknown>, name: string | symbol) => {
    if (typeof name === 'string' && name !== 'then') given[name] ??= vi.fn(usual[name] ?? refuse)
    return given[name]
  }
  const api: unknown = new Proxy({ ...answers, with: () => api }, { get })
  return api as FakeApi & ReturnType<More>
}

export async function draw(
  page: ReactNode,
  { api = fakeApi(), language = 'vi' }: { api?: FakeApi; language?: Language } = {},
) {
  await startI18n(language)
  const client = createQueryClient()
  const wrapper = ({ children }: { children: ReactNode }) => (
    <MantineProvider env="test" withCssVariables={false} withGlobalClasses={false}>
      <QueryClientProvider client={client}>
        <ApiProvider value={api}>
          <Notices>
            <ListMemory>{children}</ListMemory>
          </Notices>
        </ApiProvider>
      </QueryClientProvider>
    </MantineProvider>
  )
  return { api, ...render(page, { wrapper }) }
}
