// Officers from an office's list or its province's proposals.
import type { Schemas, Transport } from '../../../../base/api/calls'
import type { CommuneList } from '../../../../office/imports/calls'

export type StaffRow = Schemas['StaffRow']

export const staffListCalls = ({ client, run }: Transport) => ({
  /** Without a file, it returns the province's proposals. */
  previewStaff: (body: Schemas['StaffSource']) => run(client.POST('/api/v0/office/staff-list/preview', { body })),
  acceptStaff: (rows: StaffRow[]) => run(client.POST('/api/v0/office/staff-list/accept', { body: { rows } })),
  proposeStaff: (body: CommuneList) => run(client.POST('/api/v0/province/staff-lists', { body })),
})
