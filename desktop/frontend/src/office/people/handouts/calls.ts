// Gifts and relief: who is to get what, and who has got it.
import { at, type Schemas, type Transport } from '../../../base/api/calls'
import { useApi, useWrite } from '../../../base/api/queries'

export type Handout = Schemas['HandoutView']
export type Amount = Schemas['HandoutAmount']
export type Totals = Schemas['HandoutTotals']
export type Action = Schemas['HandoutAction']
export type NewHandout = Schemas['NewHandout']
export type Row = Schemas['HandoutRow']

export const handoutsCalls = ({ client, run }: Transport) => ({
  handouts: () => run(client.GET('/api/v0/handouts')),
  handout: (id: string) => run(client.GET('/api/v0/handouts/{id}', at({ id }))),
  makeHandout: (body: NewHandout) => run(client.POST('/api/v0/handouts', { body })),
  changeHandout: (id: string, body: Action) => run(client.POST('/api/v0/handouts/{id}', { ...at({ id }), body })),
})

export const handoutsKey = ['records', 'handouts']

/** Names some rows as she sees them, so that the node knows a repeated request from a new one. */
export const seen = (rows: Row[]) => Object.fromEntries(rows.map(({ id, version }) => [id, version]))

export function useAct({ id }: Handout, onSuccess: (saved: { id: string }) => void = () => {}) {
  const api = useApi(handoutsCalls)
  return useWrite(handoutsKey, (action: Action) => api.changeHandout(id, action), { onSuccess })
}

/** The list that a hand-out is made from. `hasStored` says that a disaster's register has amounts for it. */
export type Source = { list: Pick<NewHandout, 'from' | 'search' | 'report' | 'only'>; n: number; hasStored?: boolean }
