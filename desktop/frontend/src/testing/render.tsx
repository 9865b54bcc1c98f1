// Draws a page over an API whose answers the test gives.
import { MantineProvider } from '@mantine/core'
import { QueryClientProvider } from '@tanstack/react-query'
import { render } from '@testing-library/react'
import type { ReactNode } from 'react'
import { vi } from 'vitest'
import type { Api } from '../api/client'
import type { Session } from '../api/types'
import { Problem } from '../api/problem'
import { ApiProvider, createQueryClient } from '../api/queries'
import { Notices } from '../app/notices'
import { startI18n, type Language } from '../i18n'
import { ListMemory } from '../list/memory'
import { fakeAsks } from './asks'
import { boat, nodeState, schema } from './pack'

/** An API that knows one node, one schema, one boat; anything else is replaced by the test. */
export function fakeApi(answers: Partial<Api> = {}): Api {
  const refuse = () => Promise.reject(new Problem('internal', 500, 'the test gave no answer'))
  return {
    setupNeeded: vi.fn(() => Promise.resolve(false)),
    whose: vi.fn(() => Promise.resolve('Xã Mường Pồn · Hộp xã')),
    communes: vi.fn(() => Promise.resolve([])),
    found: vi.fn(refuse),
    arriving: vi.fn(() => Promise.resolve(null)),
    revoked: vi.fn(() => Promise.resolve(null)),
    enterOffice: vi.fn(refuse),
    entering: vi.fn(refuse),
    sameWords: vi.fn(refuse),
    enterSticks: vi.fn(() => Promise.resolve([])),
    enterByStick: vi.fn(refuse),
    forCentre: vi.fn(refuse),
    sendToCentre: vi.fn(refuse),
    reports: vi.fn(() => Promise.resolve([])),
    report: vi.fn(refuse),
    reportWorkbook: vi.fn(refuse),
    reportRows: vi.fn(refuse),
    fillReport: vi.fn(refuse),
    sendReport: vi.fn(refuse),
    remindReport: vi.fn(refuse),
    closeReport: vi.fn(refuse),
    previewReport: vi.fn(refuse),
    requestReport: vi.fn(refuse),
    beginDisaster: vi.fn(refuse),
    tokens: vi.fn(refuse),
    makeToken: vi.fn(refuse),
    revokeToken: vi.fn(refuse),
    description: vi.fn(refuse),
    inviteMachine: vi.fn(refuse),
    inviteByStick: vi.fn(refuse),
    invitation: vi.fn(refuse),
    firewall: vi.fn(() => Promise.resolve({ state: 'clear' as const, ports: [] })),
    openFirewall: vi.fn(refuse),
    blocking: vi.fn(() => Promise.resolve({})),
    blockMachine: vi.fn(refuse),
    agreeWords: vi.fn(refuse),
    uninvite: vi.fn(() => Promise.resolve(undefined)),
    officers: vi.fn(() => Promise.resolve([{ id: 'o1', name: 'Lò Thị Hòa' }])),
    signIn: vi.fn(refuse),
    session: vi.fn(() =>
      Promise.resolve<Session>({
        officer: { id: 'o1', name: 'Lò Thị Hòa' },
        password_set: true,
        by_code: false,
        roles: ['mot-cua'],
        rights: ['read', 'write', 'figures', 'manage'],
      }),
    ),
    machines: vi.fn(() => Promise.resolve([])),
    giveDigit: vi.fn(refuse),
    visit: vi.fn(refuse),
    keys: vi.fn(() => Promise.resolve({ slots: [], protection: nodeState.protection })),
    backups: vi.fn(() => Promise.resolve({ last: null, places: [] })),
    backUp: vi.fn(refuse),
    backupAge: vi.fn(() => Promise.resolve({ warning: '' as const })),
    dailyBackups: vi.fn(() => Promise.resolve({ destinations: [], drives: [], keep: 30 })),
    addDailyBackup: vi.fn(refuse),
    stopDailyBackup: vi.fn(refuse),
    runDailyBackups: vi.fn(refuse),
    accessLog: vi.fn(refuse),
    checkAccessLog: vi.fn(refuse),
    readers: vi.fn(refuse),
    provinces: vi.fn(() => Promise.resolve([])),
    foundProvince: vi.fn(refuse),
    province: vi.fn(refuse),
    joinedCommunes: vi.fn(() => Promise.resolve([])),
    ...fakeAsks(refuse),
    roadmap: vi.fn(refuse),
    steerRoadmap: vi.fn(refuse),
    tellTrouble: vi.fn(refuse),
    offices: vi.fn(refuse),
    office: vi.fn(refuse),
    announce: vi.fn(refuse),
    withdrawNotice: vi.fn(refuse),
    setSite: vi.fn(refuse),
    importSites: vi.fn(refuse),
    reportLost: vi.fn(refuse),
    submissions: vi.fn(refuse),
    prepareSubmissions: vi.fn(refuse),
    setSubmissions: vi.fn(refuse),
    alarms: vi.fn(refuse),
    setAlarms: vi.fn(refuse),
    testAlarms: vi.fn(refuse),
    openMetrics: vi.fn(refuse),
    closeMetrics: vi.fn(refuse),
    expectOffice: vi.fn(refuse),
    invite: vi.fn(refuse),
    letters: vi.fn(refuse),
    certify: vi.fn(refuse),
    provinceMachines: vi.fn(() => Promise.resolve([])),
    provinceMembers: vi.fn(() =>
      Promise.resolve({ state: 'alone' as const, spare: 0, dir: '', centre: null, members: [] }),
    ),
    revoke: vi.fn(refuse),
    acts: vi.fn(() => Promise.resolve({ acts: [], total: 0 })),
    joining: vi.fn(refuse),
    join: vi.fn(refuse),
    joinByStick: vi.fn(refuse),
    enterProvince: vi.fn(refuse),
    stopJoining: vi.fn(refuse),
    calendar: vi.fn(refuse),
    promised: vi.fn(() => Promise.resolve([])),
    redate: vi.fn(refuse),
    officeOfficers: vi.fn(() => Promise.resolve([])),
    addOfficer: vi.fn(refuse),
    changeOfficer: vi.fn(refuse),
    officerCode: vi.fn(refuse),
    signOut: vi.fn(() => Promise.resolve(undefined)),
    setPassword: vi.fn(refuse),
    node: vi.fn(() => Promise.resolve(nodeState)),
    schema: vi.fn(() => Promise.resolve(schema)),
    search: vi.fn(() => Promise.resolve({ items: [boat()], total: 1, next: null, as_of_ms: nodeState.now_ms })),
    record: vi.fn(() => Promise.resolve(boat())),
    create: vi.fn(refuse),
    change: vi.fn(refuse),
    nextCopy: vi.fn(refuse),
    countOn: vi.fn(refuse),
    remove: vi.fn(refuse),
    restore: vi.fn(refuse),
    deleted: vi.fn(() => Promise.resolve({ items: [], total: 0, next: null })),
    move: vi.fn(refuse),
    takeBack: vi.fn(refuse),
    printSlip: vi.fn(refuse),
    similar: vi.fn(() => Promise.resolve([])),
    preview: vi.fn(() => Promise.resolve({ warnings: [], fee: null, fee_basis: '' })),
    cash: vi.fn(refuse),
    procedures: vi.fn(() => Promise.resolve([])),
    update: vi.fn(refuse),
    updateNow: vi.fn(refuse),
    accents: vi.fn(refuse),
    sorting: vi.fn(refuse),
    delays: vi.fn(refuse),
    readPaper: vi.fn(refuse),
    procedure: vi.fn(refuse),
    due: vi.fn(refuse),
    people: vi.fn(() => Promise.resolve([])),
    draft: vi.fn(() => Promise.resolve(null)),
    keepDraft: vi.fn(() => Promise.resolve(undefined)),
    dropDraft: vi.fn(() => Promise.resolve(undefined)),
    attachFile: vi.fn(refuse),
    detachFile: vi.fn(refuse),
    fileContent: vi.fn(refuse),
    history: vi.fn(() => Promise.resolve({ saves: [], total: 0, next: null, older: false, damaged: 0 })),
    inboxCounts: vi.fn(() =>
      Promise.resolve({ forks: 0, refused: 0, edited: 0, late: 0, numbers: 0, conflicts: 0, counted_to: 1000 }),
    ),
    inbox: vi.fn(() => Promise.resolve({ items: [], next: null })),
    dismiss: vi.fn(refuse),
    figureSet: vi.fn(refuse),
    explainFigure: vi.fn(refuse),
    figureRows: vi.fn(refuse),
    figuresByCommune: vi.fn(refuse),
    leaderRows: vi.fn(refuse),
    directives: vi.fn(refuse),
    directive: vi.fn(refuse),
    previewDirective: vi.fn(refuse),
    issueDirective: vi.fn(refuse),
    stepDirective: vi.fn(refuse),
    sticks: vi.fn(() => Promise.resolve({ sticks: [], readers: [], ready: true })),
    stick: vi.fn(refuse),
    swapStick: vi.fn(refuse),
    today: vi.fn(() => Promise.resolve({ as_of_ms: nodeState.now_ms, heaps: [], tasks: [], total: 0 })),
    find: vi.fn(() => Promise.resolve({ groups: [], readings: [] })),
    links: vi.fn(refuse),
    reminders: vi.fn(() =>
      Promise.resolve({ as_of_ms: nodeState.now_ms, items: [], counts: {}, total: 0, partial: false }),
    ),
    personOf: vi.fn(refuse),
    compareList: vi.fn(refuse),
    lookAtFile: vi.fn(refuse),
    importFile: vi.fn(refuse),
    exportList: vi.fn(refuse),
    exportTable: vi.fn(refuse),
    takeFromList: vi.fn(refuse),
    cutLine: vi.fn(refuse),
    ...answers,
  }
}

export async function draw(
  page: ReactNode,
  { api = fakeApi(), language = 'vi' }: { api?: Api; language?: Language } = {},
) {
  await startI18n(language)
  const client = createQueryClient()
  const wrapper = ({ children }: { children: ReactNode }) => (
    <MantineProvider env="test">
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
