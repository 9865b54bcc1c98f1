// What an officer has typed into forms and not saved. The node keeps it for her alone.
import type { Http, Run, Schemas } from './calls'

export type KeptDraft = Schemas['KeptDraft']
export type DraftRequest = Omit<Schemas['DraftRequest'], 'form'> & { form: object }

/** Browsers finish a request after the window has closed only if its body is small: 64 KiB for all of them. */
export const canOutlivePage = (body: object) => new TextEncoder().encode(JSON.stringify(body)).length < 30_000

export function draftCalls(client: Http, run: Run) {
  const writes = new Set<Promise<unknown>>()
  const written = <T>(call: Promise<T>) => {
    const forget = () => writes.delete(call)
    writes.add(call)
    call.then(forget, forget)
    return call
  }
  return {
    /** The newest first. It waits for this window's writes, so a form that was just left is among them. */
    drafts: async () => {
      await Promise.allSettled(writes)
      return (await run(client.GET('/api/v0/drafts'))).drafts
    },
    keepForm: (draft: DraftRequest) =>
      written(
        run(
          client.POST('/api/v0/drafts', { body: draft as Schemas['DraftRequest'], keepalive: canOutlivePage(draft) }),
        ),
      ),
    dropForm: ({ key, revision }: Schemas['DraftRevision']) =>
      written(run(client.POST('/api/v0/drafts/drop', { body: { key, revision }, keepalive: true }))),
  }
}
