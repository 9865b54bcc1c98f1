// Lists of officers, lists that a province divides among its communes, and how far the communes are set up.
import { at, type Http, type Run, type Schemas } from './calls'

export type StaffRow = Schemas['StaffRow']
export type CommuneList = Schemas['CommuneList']
export type Distribution = Schemas['Distribution']
export type Handout = Schemas['Handout']
export type NextStep = Schemas['NextStep']

export const communeListCalls = (client: Http, run: Run) => ({
  /** Without a file, it returns the province's proposals. */
  previewStaff: (body: Schemas['StaffSource']) => run(client.POST('/api/v0/office/staff-list/preview', { body })),
  acceptStaff: (rows: StaffRow[]) => run(client.POST('/api/v0/office/staff-list/accept', { body: { rows } })),
  proposeStaff: (body: CommuneList) => run(client.POST('/api/v0/province/staff-lists', { body })),
  handOutRows: (id: string, body: CommuneList) =>
    run(client.POST('/api/v0/definitions/{id}/rows', { ...at({ id }), body })),
  handouts: (id: string) => run(client.GET('/api/v0/definitions/{id}/handouts', at({ id }))),
  withdrawHandout: (id: string, sent_ms: number) =>
    run(client.POST('/api/v0/definitions/{id}/handouts/{sent_ms}/withdraw', at({ id, sent_ms }))),
  nextSteps: () => run(client.GET('/api/v0/province/next-steps')),
})
