import { waitFor } from '@testing-library/react'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { createApi } from './client'
import { asProblem, errorsByField, Problem, problemFrom } from './problem'
import { readSession, takeSignInCode, writeSession } from './session'
import { signInCalls } from '../../machine/accounts/signin/calls'
import { inboxCalls } from '../../office/registers/inbox/calls'
import type { Transport } from './calls'

const json = (status: number, body: unknown) =>
  new Response(status === 204 ? null : JSON.stringify(body), {
    status,
    headers: { 'Content-Type': status < 400 ? 'application/json' : 'application/problem+json' },
  })

function apiOver(answer: (request: Request) => Response | Promise<Response>) {
  const requests: Request[] = []
  const onSignedOut = vi.fn()
  const fetch = (request: Request) => {
    requests.push(request.clone())
    return Promise.resolve(answer(request))
  }
  return {
    api: createApi({ baseUrl: 'http://node.test', fetch, language: () => 'en', onSignedOut }),
    requests,
    onSignedOut,
  }
}

const failure = (call: Promise<unknown>) =>
  call.then(() => Promise.reject(new Error('it should have failed')), asProblem)

beforeEach(() =>
  writeSession({ secret: 'tag.secret', officer: { id: 'o1', name: 'Hòa' }, passwordSet: true, byCode: false }),
)

describe('the client', () => {
  it('sends the session, the language, and the version that the form was opened on', async () => {
    const { api, requests } = apiOver(() => json(200, { id: 'r/1' }))
    await api.change('boats', 'r/1', { version: 'v7', values: { Ten: null } })
    const [request] = requests
    expect(request?.method).toBe('PATCH')
    expect(request?.url).toBe('http://node.test/api/v0/collections/boats/records/r%2F1')
    expect(request?.headers.get('X-Vungxa-Session')).toBe('tag.secret')
    expect(request?.headers.get('Accept-Language')).toBe('en')
    expect(await request?.json()).toEqual({ keep_signature: true, version: 'v7', values: { Ten: null } })
  })

  it('throws problem details with their code, sentence and fields', async () => {
    const body = {
      status: 422,
      code: 'invalid',
      detail: 'Chưa lưu được.',
      errors: [{ location: 'values.Ten', message: 'quá dài' }],
    }
    const problem = await failure(apiOver(() => json(422, body)).api.create('boats', {}, 'key'))
    expect(problem).toMatchObject({ code: 'invalid', status: 422, detail: 'Chưa lưu được.' })
    expect(errorsByField(problem).fields).toEqual({ Ten: 'quá dài' })
  })

  it('tells an ended session from a wrong password', async () => {
    const { api, onSignedOut } = apiOver(() => json(401, { code: 'unauthenticated', detail: 'Chưa đăng nhập.' }))
    await failure(api.signIn({ officer: 'o1', password: 'x' }))
    await failure(api.with(signInCalls).setPassword({ password: 'y', current: 'x' }))
    expect(onSignedOut).not.toHaveBeenCalled()
    await failure(api.node())
    expect(onSignedOut).toHaveBeenCalledOnce()
  })

  it('passes on why the node has ended a session', async () => {
    const errors = [{ location: 'session', message: 'It was restored.' }]
    const { api, onSignedOut } = apiOver(() => json(401, { code: 'unauthenticated', errors }))
    await failure(api.node())
    expect(onSignedOut).toHaveBeenCalledExactlyOnceWith('It was restored.')
  })

  it('lets no late answer of an earlier session end the one that has begun since', async () => {
    let answer: (response: Response) => void = () => undefined
    const { api, requests, onSignedOut } = apiOver(() => new Promise((resolve) => (answer = resolve)))
    const asked = failure(api.node())
    await waitFor(() => expect(requests.length).toBe(1))
    writeSession({ secret: 'another.secret', officer: { id: 'o1', name: 'Hòa' }, passwordSet: true, byCode: false })
    answer(json(401, { code: 'unauthenticated', detail: 'Chưa đăng nhập.' }))
    expect(await asked).toMatchObject({ code: 'unauthenticated' })
    expect(onSignedOut).not.toHaveBeenCalled()
  })

  it('says that the node is not there when nothing answers', async () => {
    const { api } = apiOver(() => Promise.reject(new TypeError('fetch failed')))
    expect(await failure(api.node())).toMatchObject({ code: 'unreachable', status: 0 })
  })

  it('takes an empty answer', async () => {
    await expect(apiOver(() => json(204, null)).api.signOut()).resolves.toBeUndefined()
  })
})

describe('signing out', () => {
  afterEach(() => vi.useRealTimers())

  const line = (request: Request) =>
    `${request.method} ${new URL(request.url).pathname} ${request.headers.get('X-Vungxa-Session')}`

  it('waits for requests under way, also for the draft that a page sends as it disappears', async () => {
    vi.useFakeTimers()
    const answers: ((response: Response) => void)[] = []
    const { api, requests } = apiOver(() => new Promise((resolve) => answers.push(resolve)))
    const draft = { key: 'reception', revision: 1, title: '', address: '', form: { name: 'dở dang' } }
    const underWay = api.with(inboxCalls).inboxCounts()
    await vi.advanceTimersByTimeAsync(0)
    const calls = [underWay, api.signOut(), api.keepForm(draft)]
    expect(readSession()).toBeNull()
    await vi.advanceTimersByTimeAsync(1_000)
    expect(requests.map(line)).toEqual(['GET /api/v0/inbox/counts tag.secret', 'POST /api/v0/drafts tag.secret'])
    for (const answer of answers.splice(0)) answer(json(200, {}))
    await vi.advanceTimersByTimeAsync(1)
    expect(requests.map(line).slice(2)).toEqual(['DELETE /api/v0/session tag.secret'])
    answers[0]?.(json(204, null))
    await Promise.all(calls)
  })

  it('ends the old session, not a new one, when a slow request has taken too long', async () => {
    vi.useFakeTimers()
    let answer: (response: Response) => void = () => undefined
    const { api, requests } = apiOver(({ method }) =>
      method === 'DELETE' ? json(204, null) : new Promise((resolve) => (answer = resolve)),
    )
    const calls = [api.node(), api.signOut()]
    writeSession({ secret: 'new.secret', officer: { id: 'o2', name: 'Páo' }, passwordSet: true, byCode: false })
    await vi.advanceTimersByTimeAsync(11_000)
    expect(requests.map(line).at(-1)).toBe('DELETE /api/v0/session tag.secret')
    expect(readSession()?.secret).toBe('new.secret')
    answer(json(200, {}))
    await Promise.all(calls)
  })

  it('keeps the hidden pages of a locked screen from asking, and lets the sign-in page ask', async () => {
    const { api, requests } = apiOver(() => json(200, []))
    await api.signOut()
    expect(await failure(api.schema())).toMatchObject({ code: 'unauthenticated' })
    await api.with(signInCalls).officers()
    expect(requests.map(line)).toEqual(['DELETE /api/v0/session tag.secret', 'GET /api/v0/officers null'])
  })
})

describe('problems', () => {
  it('keep the meaning of the status when the body is none of ours', () => {
    expect(problemFrom(413, '<html>')).toMatchObject({ code: 'too_large', detail: '' })
    expect(problemFrom(418, { code: 'teapot' })).toMatchObject({ code: 'internal', status: 418 })
    expect(problemFrom(422, { code: 'invalid', errors: [null, { location: 3 }] }).errors).toEqual([
      { location: '', message: '' },
      { location: '', message: '' },
    ])
  })

  it('find the field in a location, with an index or body. before it, and keep the rest', () => {
    const errors = [
      { location: 'values.Ten', message: 'a' },
      { location: 'body.values.DoTheo[2]', message: 'b' },
      { location: 'values.Ten', message: 'c' },
      { location: 'version', message: 'd' },
    ]
    expect(errorsByField(new Problem('invalid', 422, '', errors))).toEqual({
      fields: { Ten: 'a c', DoTheo: 'b' },
      others: ['d'],
    })
  })
})

describe('the session', () => {
  it('lives in sessionStorage and survives damage there', () => {
    expect(readSession()?.secret).toBe('tag.secret')
    sessionStorage.setItem('vungxa.session', '{')
    expect(readSession()).toBeNull()
    expect(sessionStorage.getItem('vungxa.session')).toBeNull()
  })

  it('takes the one-time code out of the address at once', () => {
    history.replaceState(null, '', '/kpi#code=AAAA-BBBB')
    expect(takeSignInCode(location, history)).toBe('AAAA-BBBB')
    expect(location.pathname + location.hash).toBe('/kpi')
    expect(takeSignInCode(location, history)).toBeNull()
  })
})

it("adds a folder's calls to the shared ones, and makes them only once", async () => {
  const { api, requests } = apiOver(() => Response.json({}))
  const tokens = ({ client, run }: Transport) => ({ tokens: () => run(client.GET('/api/v0/office/tokens')) })
  const rules = ({ client, run }: Transport) => ({ rules: () => run(client.GET('/api/v0/rules')) })
  const both = api.with(tokens).with(rules)
  await both.tokens()
  await both.rules()
  await both.node()
  expect(requests.map(({ url }) => url.split('/v0/')[1])).toEqual(['office/tokens', 'rules', 'node'])
  expect(api.with(tokens).with(rules)).toBe(both)
  expect(api).not.toHaveProperty('tokens')
})
