// Signing in, and the notices that go with it. The calls that complete a sign-in name their session, because the
// pages must not use it yet.
import type { Transport, Schemas } from '../../../base/api/calls'
import { sessionHeader } from '../../../base/api/inSession'

export type Arriving = Schemas['Arriving']

export const signInCalls = ({ client, run, anonymous, knock }: Transport) => {
  const as = (secret: string) => ({ headers: { [sessionHeader]: secret } })
  return {
    namesHidden: async () => (await knock(anonymous.GET('/api/v0/setup'))).names_hidden === true,
    atOffice: async () => (await knock(anonymous.GET('/api/v0/setup'))).office !== undefined,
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
    reportActivity: () => run(client.POST('/api/v0/session/activity')),
    signInRules: () => run(client.GET('/api/v0/office/sign-in')),
    setIdleMinutes: (minutes: number) => run(client.PUT('/api/v0/office/sign-in', { body: { idle_minutes: minutes } })),
    unreadNotices: async () => (await run(client.GET('/api/v0/notices'))).notices,
    readNotices: (ids: string[]) => run(client.POST('/api/v0/notices/read', { body: { ids } })),
    /** Whose page this is: it may be seen from another machine. */
    whose: async () => {
      const { machine = '', office = '' } = await knock<{ machine?: string; office?: string }>(
        anonymous.GET('/api/v0/setup'),
      )
      return [office, machine].filter((name) => name !== '').join(' · ')
    },
    /** Why nobody can sign in on a machine that the province has revoked; null on any other. */
    revoked: async () => {
      const { revoked, revoked_main: main = false, office } = await knock(anonymous.GET('/api/v0/setup'))
      return revoked ? { why: revoked, main, inOffice: office !== undefined } : null
    },
    /** How far the records have come of an office that this machine has joined; null: all are here. */
    arriving: async () => (await knock(anonymous.GET('/api/v0/setup'))).arriving ?? null,
    officers: () => knock(anonymous.GET('/api/v0/officers')),
    setPassword: (body: { password: string; current?: string }) =>
      knock(client.PUT('/api/v0/session/password', { body })),
  }
}
