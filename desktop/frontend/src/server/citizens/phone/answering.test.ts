import { expect, it } from 'vitest'
import { readAnswers } from '../../../../../../node/server/citizens/phone/page/answers.js'
import { momentOf } from '../../../../../../node/server/citizens/phone/page/days.js'
import { Draft } from '../../../../../../node/server/citizens/phone/page/store.js'
import { cattle, dayMs, openPhone } from './fixture'

async function askedPhone() {
  const phone = await openPhone()
  const { province, store, newId } = phone
  province.questions = [cattle]
  await phone.send()
  province.log = []
  return {
    ...phone,
    /** Answers afresh, or corrects an answer. */
    answer: async (buffaloes: string, old?: string) => {
      const draft = old === undefined ? new Draft(store, newId, { ...cattle, hamlet: 'A' }) : await phone.reopen(old)
      draft.content.typed['1'] = buffaloes
      await phone.finish(draft)
      return draft.id
    },
    slip: async () => (await store.run((t) => t.settings())).slip,
    /** The answers at the province that nothing replaces. */
    standing: () => {
      const replaced = [...province.forms.values()].flatMap(({ body }) => body.replaces ?? [])
      return [...province.forms].filter(([id]) => !replaced.includes(id)).map(([, { body }]) => body.answers[0]?.value)
    },
  }
}

it('sends only the last of several corrections that were made without a signal', async () => {
  const { answer, send, province, standing } = await askedPhone()
  const first = await answer('1')
  await send()
  province.link = () => 'request lost'
  const second = await answer('2', first)
  await send()
  const last = await answer('1,1250', await answer('3', second))
  province.link = () => undefined
  await send()
  expect([[...province.forms.keys()], standing()]).toEqual([[first, last], ['1.1250']])
})

it('names all earlier answers, also a doubtful one, a forgotten one and one from another tab', async () => {
  const { answer, send, province, forms } = await askedPhone()
  const forgotten = await answer('1')
  await send()
  province.settle('office', true)
  await send()
  province.nowMs += 31 * dayMs
  await send()
  expect((await forms())[0]?.content).toBeUndefined()
  province.link = (path) => (path.startsWith('forms') ? 'answer lost' : undefined)
  const doubtful = await answer('2')
  await send()
  const otherTabs = await answer('3')
  const last = await answer('4', doubtful)
  province.link = () => undefined
  await send()
  expect(province.forms.get(last)?.body).toMatchObject({ hamlet: 'A', replaces: [forgotten, doubtful, otherTabs] })
})

it('sends an answer again to a restored province, until the office holds it', async () => {
  const { answer, send, province, standing, states } = await askedPhone()
  await answer('7')
  await send()
  province.forms.clear()
  province.refuse('forms', 400, 'invalid') // The backup is older than the request.
  await send()
  province.link = () => undefined
  await send()
  expect(standing()).toEqual(['7'])
  province.settle('office', true)
  await send()
  province.forms.clear()
  await send()
  expect([standing(), await states()]).toEqual([[], ['Gia súc chết rét: office']])
})

it('sends an opening once more when the office has been heard from, in case a restore has lost it', async () => {
  const { send, province, store } = await askedPhone()
  await store.run((t) => t.noteOpened({ form: cattle.id, hamlet: 'A', atMs: 5 }))
  await send()
  await send()
  expect(province.openings.splice(0)).toEqual(['A question:1?at=5'])
  for (let look = 0; look < 2; look++) {
    province.newsMs += 60_000
    await send()
  }
  expect(province.openings).toEqual(['A question:1?at=5'])
})

it.each([
  ['1,125', ['1125', '1,1250']],
  ['1.125', ['1125', '1,1250']],
  ['1.500', ['1500', '1,5']],
])('asks what %s means, since a question may count animals', (typed, offers) => {
  const { problems } = readAnswers({ definition: { ...cattle, hamlet: 'A' }, typed: { 1: typed }, photos: [] })
  expect(problems.get('1')?.offers).toEqual(offers)
})

it('loses no request, opening or answer at a member of 1.3.0, and takes no news from it', async () => {
  const { answer, send, save, province, standing, slip, store } = await askedPhone()
  const first = await answer('1')
  await send()
  const heardMs = province.newsMs
  Object.assign(province, { isOld: true, newsMs: heardMs + dayMs })
  await store.run((t) => t.noteOpened({ form: cattle.id, hamlet: 'A', atMs: 5 }))
  await answer('2', first)
  await save({ ChuHo: 'An' })
  await send()
  await send()
  expect([standing(), await slip()]).toMatchObject([['1', 'An'], { questions: [cattle], newsMs: heardMs }])
  province.isOld = false
  await send()
  expect([standing(), province.openings]).toEqual([['An', '2'], ['A question:1?at=5']])
})

it('dates its news by what the province had heard at the last look, also if nothing has changed', async () => {
  const { send, province, slip } = await askedPhone()
  const heardMs = (province.newsMs += 60_000)
  province.nowMs += dayMs
  await send()
  province.newsMs += dayMs
  province.link = () => 'answer lost'
  await send()
  expect((await slip())?.newsMs).toBe(heardMs)
})

it('makes the same requests for no news as a phone that was never asked, and learns of a withdrawal', async () => {
  const looking = async ({ province, newTab }: Awaited<ReturnType<typeof openPhone>>) => {
    const sent: unknown[] = []
    const tab = newTab()
    tab.fetch = async (path, request) => {
      const response = await province.fetch(path, request)
      sent.push([path, request.body, response.status])
      return response
    }
    await tab.run(() => undefined)
    return sent
  }
  const idle = await looking(await openPhone())
  expect(idle).toEqual([
    ['slip', undefined, 304],
    ['status', '{"ids":[]}', 200],
  ])
  const phone = await askedPhone()
  await phone.store.run((t) => t.noteOpened({ form: cattle.id, hamlet: 'A', atMs: 0 }))
  await phone.answer('7')
  await phone.send()
  phone.province.settle('office', true)
  await phone.send()
  expect(await looking(phone)).toEqual(idle)
  phone.province.questions = []
  phone.province.settle('office', true, { fate: 'withdrawn' })
  await phone.send()
  expect(await phone.forms()).toMatchObject([{ fate: 'withdrawn', seen: false }])
  expect(await looking(phone)).toEqual(idle)
})

it("passes no opening off as another hamlet's, and says for which hamlet an answer was written", async () => {
  const { answer, send, scan, sender, province, store } = await askedPhone()
  await store.run((t) => t.noteOpened({ form: cattle.id, hamlet: 'A', atMs: 0 }))
  const id = await answer('7')
  province.slips = { first: 'withdrawn', other: 'B' }
  await scan('other')
  await send()
  await sender.settleScan(sender.foreign)
  await send()
  expect([province.openings, province.forms.get(id)?.body.hamlet]).toEqual([[], 'A'])
})

it("says “today” only while it knows the day, and by Vietnam's time", () => {
  const ms = Date.UTC(2027, 0, 4, 17, 5)
  expect([ms, ms - 600_000, ms + dayMs, ms + 3 * dayMs, undefined].map((nowMs) => momentOf(ms, nowMs))).toEqual([
    '0:05 hôm nay',
    '0:05 ngày mai',
    '0:05 hôm qua',
    '0:05 ngày 05/01/2027',
    '0:05 ngày 05/01/2027',
  ])
})

it.each([1, 31])('forgets the words of a request that is erased %i days after its closing', async (days) => {
  const { answer, send, province, forms, reopen, clock } = await askedPhone()
  const first = await answer('7')
  await send()
  province.settle('office', true)
  await send()
  const draft = await reopen(first)
  draft.content.typed['1'] = '8'
  await draft.write()
  province.questions = []
  province.nowMs += days * dayMs
  await send()
  await send()
  expect(JSON.stringify(await forms())).toContain(cattle.title)
  province.erased = [cattle.id]
  clock.ms += dayMs
  await send()
  const left = await forms()
  expect(JSON.stringify(left)).not.toMatch(/chết|trâu/)
  expect(left.at(-1)?.content?.typed).toEqual({ 1: '8' })
})
