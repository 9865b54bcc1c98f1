import { IDBObjectStore } from 'fake-indexeddb'
import { expect, it, vi } from 'vitest'
import { Sender, alarmOf } from '../../../../../../node/server/citizens/phone/page/sender.js'
import { damage, dayMs, openPhone, photo } from './fixture'

const withoutRepeats = (log: string[]) => log.filter((line, i) => /^(text|photo)/.test(line) && line !== log[i - 1])

it('sends a casualty first, and all texts before any photo', async () => {
  const { save, send, province } = await openPhone()
  await save({ ChuHo: 'An' }, [photo(30_000)])
  await save({ ChuHo: 'Bình' })
  await save({ ChuHo: 'Cúc', MatTich: '1' }, [photo(20_000)])
  await send()
  expect(withoutRepeats(province.log)).toEqual(['text Cúc', 'text An', 'text Bình', 'photo Cúc', 'photo An'])
})

it('interrupts a photo for a form that is saved meanwhile', async () => {
  const { save, sender, province } = await openPhone()
  await save({ ChuHo: 'An' }, [photo(30_000)])
  let saving: Promise<string> | undefined
  await sender.run(() => province.log.includes('photo An') && (saving ??= save({ ChuHo: 'Bình' })))
  expect(withoutRepeats(province.log)).toEqual(['text An', 'photo An', 'text Bình', 'photo An'])
})

it('delivers each form once and each photo whole, from two tabs on a link that loses two requests of three', async () => {
  const { save, sender, newTab, province, states } = await openPhone()
  const names = Array.from({ length: 30 }, (_, i) => `Hộ ${i}`)
  for (const [i, ChuHo] of names.entries()) await save({ ChuHo }, i < 3 ? [photo(9000 + i)] : [])
  let requests = 0
  province.link = () => (['request lost', 'answer lost', undefined] as const)[requests++ % 3]
  const tabs = [sender, newTab()]
  for (let attempt = 0; attempt < 150; attempt++) await Promise.all(tabs.map((tab) => tab.run(() => undefined)))
  const received = [...province.forms.values()]
  expect(received.map(({ body }) => body.name).toSorted()).toEqual(names.toSorted())
  expect(received.flatMap(({ photos }) => Object.values(photos))).toEqual(
    [9000, 9001, 9002].map((size) => [...new Uint8Array(photo(size).bytes)]),
  )
  expect(await states()).toEqual(names.map((name) => `${name}: province`))
})

it('waits longer after each failure, up to half a minute, and as long as the province asks', async () => {
  const { save, send, province } = await openPhone()
  await save({ ChuHo: 'An' })
  province.link = () => 'request lost'
  const waits = []
  for (let attempt = 0; attempt < 15; attempt++) waits.push(await send())
  expect([...waits.slice(0, 3), waits.at(-1)]).toEqual([500, 750, 1125, 30_000])
  province.refuse('status', 429, 'slow_down', { 'Retry-After': '90' })
  expect(await send()).toBe(90_000)
})

it('gives up a request that gets no answer', async ({ onTestFinished }) => {
  const { sender } = await openPhone()
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  sender.fetch = (_, { signal }) =>
    new Promise((_, reject) => {
      signal?.addEventListener('abort', () => reject(new Error('aborted')))
      vi.advanceTimersByTime(20_000)
    })
  await sender.run(() => undefined)
  expect(sender.trouble).toBe('link')
})

it("takes a network's own page for a broken link", async () => {
  const { save, send, province, states, sender } = await openPhone()
  await save({ ChuHo: 'An' })
  province.link = (path) => (path === 'status' ? undefined : new Response('<p>Hết dung lượng</p>'))
  await send()
  expect([await states(), sender.trouble]).toEqual([['An: phone'], 'link'])
})

it("doesn't blame the link for a full disk", async () => {
  const { save, send, sender } = await openPhone()
  await save({ ChuHo: 'An' })
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError')
  })
  await send()
  expect(sender.trouble).toBe('full')
})

it('keeps a form and its photo until the office holds both, and then only its answers', async () => {
  const { save, send, province, forms, store } = await openPhone()
  const id = await save({ ChuHo: 'An', MatTich: '2' }, [photo(100)])
  await send()
  expect((await forms()).map(alarmOf)).toEqual(['2 người mất tích'])
  province.settle('entered', false)
  await send()
  expect((await forms()).map(alarmOf)).toEqual([''])
  expect(await store.run((t) => t.pictures(id))).toHaveLength(1)
  province.settle('returned', true)
  await send()
  expect(await forms()).toMatchObject([
    { state: 'returned', reason: 'trùng phiếu', content: { typed: { MatTich: '2' } } },
  ])
  expect(await store.run((t) => t.pictures(id))).toEqual([])
  province.settle('office', true) // The return is taken back.
  await send()
  expect(await forms()).toMatchObject([{ state: 'office', reason: '', takenBack: true }])
})

it('sends again what a restored province no longer knows, and keeps what the office has said', async () => {
  const { save, send, province, states } = await openPhone()
  await save({ ChuHo: 'An' })
  await send()
  province.settle('office', true)
  await save({ ChuHo: 'Bình' }, [photo(5000)])
  await send()
  province.forms.clear()
  province.log = []
  await send()
  expect(withoutRepeats(province.log)).toEqual(['text Bình', 'photo Bình'])
  expect(await states()).toEqual(['An: office', 'Bình: province'])
})

it('keeps undelivered forms in their order, whatever the clocks say', async () => {
  const { save, send, province, states, clock } = await openPhone()
  for (const [ChuHo, year] of [
    ['An', 2027],
    ['Bình', 2009],
    ['Cúc', 2040],
  ] as const) {
    clock.ms = Date.UTC(year, 0)
    province.nowMs += 21 * dayMs
    await save({ ChuHo })
    await send()
  }
  expect(await states()).toEqual(['An: province', 'Bình: province', 'Cúc: province'])
})

it('learns of the return of an entered form when the page is opened again', async () => {
  const { save, send, province, states, sender, store, clock } = await openPhone()
  await save({ ChuHo: 'An' })
  await send()
  province.settle('entered', true)
  await send()
  province.settle('returned', true)
  await new Sender(store, sender.fetch, () => clock.ms).run(() => undefined)
  expect(await states()).toEqual(['An: returned'])
})

it('lets a refused form be corrected, and sends the others', async () => {
  const { save, send, province, states, reopen } = await openPhone()
  const id = await save({ ChuHo: 'An' })
  await save({ ChuHo: 'Bình' })
  province.refuse(`forms/${id}`, 400, 'invalid')
  await send()
  expect(await states()).toEqual(['An: phone', 'Bình: province'])
  expect((await reopen(id)).name()).toBe('An')
})

it('keeps photos for which the province has no room, and sends them later', async () => {
  const { save, send, province, sender } = await openPhone()
  await save({ ChuHo: 'An' }, [photo(100)])
  province.refuse('photos', 507, 'photos_full')
  await send()
  expect([withoutRepeats(province.log), sender.photosWait]).toEqual([['text An'], true])
  province.link = () => undefined
  await send()
  expect([withoutRepeats(province.log), sender.photosWait]).toEqual([['text An', 'photo An'], false])
})

it('says that its slip is withdrawn, and takes the forms along to a new one once the province knows that', async () => {
  const { save, send, scan, province, sender, states } = await openPhone()
  await save({ ChuHo: 'An' })
  province.slips.first = 'withdrawn'
  await scan('second')
  await send()
  expect([sender.trouble, sender.scanTrouble, await states()]).toEqual(['withdrawn', 'unknown_slip', ['An: phone']])
  province.slips.second = 'A'
  await send()
  expect([sender.trouble, sender.scanTrouble, await states()]).toEqual(['', '', ['An: province']])
})

it('keeps its slip when a withdrawn one is scanned', async () => {
  const { save, send, scan, province, sender, states } = await openPhone()
  province.slips.old = 'withdrawn'
  await save({ ChuHo: 'An' })
  await scan('old')
  await send()
  expect([sender.scanTrouble, await states()]).toEqual(['withdrawn', ['An: province']])
})

it("asks before another hamlet's slip takes its forms along", async () => {
  const { save, send, scan, province, sender, states } = await openPhone()
  await save({ ChuHo: 'An' })
  province.slips = { first: 'withdrawn', other: 'B' }
  await scan('other')
  await send()
  expect([sender.foreign?.hamlet, await states()]).toEqual(['B', ['An: phone']])
  await sender.settleScan(sender.foreign)
  await send()
  expect(await states()).toEqual(['An: province'])
})

it('finishes a draft with the fields that it was begun with, after the definitions have changed', async () => {
  const { begin, reopen, finish, send, province, store } = await openPhone()
  const draft = begin({ ChuHo: 'An', Lua: '0,3' })
  await draft.write()
  province.definitions = [{ ...damage, fields: damage.fields.slice(0, 1) }]
  await send()
  expect((await store.run((t) => t.settings())).slip?.forms).toEqual(province.definitions)
  await finish(await reopen(draft.id))
  await send()
  expect(province.forms.get(draft.id)?.body.answers).toEqual([
    { name: 'ChuHo', label: 'Chủ hộ', value: 'An' },
    { name: 'Lua', label: 'Lúa', value: '0.3' },
  ])
})
