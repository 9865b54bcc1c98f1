// What an office without a province does about a lost machine.
import type { Http, Run, Schemas } from './calls'

export const blockingCalls = (client: Http, run: Run) => ({
  blocking: () => run(client.GET('/api/v0/office/blocking')),
  refounding: () => run(client.GET('/api/v0/office/refounding')),
  refound: (body: Schemas['RefoundRequest']) => run(client.POST('/api/v0/office/refounding', { body })),
  blockMachine: (id: string, body: Schemas['BlockRequest']) =>
    run(client.POST('/api/v0/office/machines/{id}/block', { params: { path: { id } }, body })),
})
