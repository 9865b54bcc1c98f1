// Printing a record's slips.
import type { Transport } from '../../../base/api/calls'

export const slipsCalls = ({ client, run }: Transport) => ({
  printSlip: (c: string, id: string, form: string, which: { anew?: boolean; printed_ms?: number } = {}) =>
    run(
      client.POST('/api/v0/collections/{c}/records/{id}/slips/{form}', {
        params: { path: { c, id, form }, query: which },
      }),
    ),
})
