// What a protected machine adds to signing in, and the notices that go with it.
import type { Http, Run } from './calls'
import { sessionHeader } from './inSession'
import type { CollisionDecision } from './types'

/** The calls that complete a sign-in. They name their session, because the pages must not use it yet. */
export const stepCalls = (anonymous: Http, knock: Run) => {
  const as = (secret: string) => ({ headers: { [sessionHeader]: secret } })
  return {
    namesHidden: async () => (await knock(anonymous.GET('/api/v0/setup'))).names_hidden === true,
    sessionOf: (secret: string) => knock(anonymous.GET('/api/v0/session', as(secret))),
    abandonSession: (secret: string) => knock(anonymous.DELETE('/api/v0/session', as(secret))),
    setFirstPassword: (secret: string, password: string) =>
      knock(anonymous.PUT('/api/v0/session/password', { body: { password }, ...as(secret) })),
    verifySecondFactor: (secret: string, code: string) =>
      knock(anonymous.POST('/api/v0/session/second-factor', { body: { code }, ...as(secret) })),
    beginSecondFactor: (secret: string, password: string) =>
      knock(anonymous.POST('/api/v0/session/second-factor/key', { body: { password }, ...as(secret) })),
    finishSecondFactor: (secret: string, code: string) =>
      knock(anonymous.PUT('/api/v0/session/second-factor/key', { body: { code }, ...as(secret) })),
  }
}

export const signInCalls = (client: Http, run: Run) => ({
  reportActivity: () => run(client.POST('/api/v0/session/activity')),
  signInRules: () => run(client.GET('/api/v0/office/sign-in')),
  setIdleMinutes: (minutes: number) => run(client.PUT('/api/v0/office/sign-in', { body: { idle_minutes: minutes } })),
  sharedPasswords: () => run(client.GET('/api/v0/office/passwords')),
  signInSlips: async (officers: string[]) =>
    (await run(client.POST('/api/v0/office/slips', { body: { officers } }))).slips,
  officerReviews: async () => (await run(client.GET('/api/v0/office/officer-reviews'))).reviews,
  settleOfficerReview: (id: string, choice: number) =>
    run(client.POST('/api/v0/office/officer-reviews/{id}', { params: { path: { id } }, body: { choice } })),
  nameCollisions: async () => (await run(client.GET('/api/v0/office/name-collisions'))).collisions,
  settleCollision: (id: string, body: CollisionDecision) =>
    run(client.POST('/api/v0/office/name-collisions/{id}', { params: { path: { id } }, body })),
  unreadNotices: async () => (await run(client.GET('/api/v0/notices'))).notices,
  readNotices: (ids: string[]) => run(client.POST('/api/v0/notices/read', { body: { ids } })),
})
