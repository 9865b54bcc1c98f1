// Blocking a lost machine in an office that has no province.
import type { Http, Run, Schemas } from './calls'

export const blockingCalls = (client: Http, run: Run) => ({
  blocking: () => run(client.GET('/api/v0/office/blocking')),
  blockMachine: (id: string, body: Schemas['BlockRequest']) =>
    run(client.POST('/api/v0/office/machines/{id}/block', { params: { path: { id } }, body })),
})
