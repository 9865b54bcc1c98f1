import { expect, it } from 'vitest'
import { damage, dayMs, fullDamage, openPhone, photo } from './fixture'

/** Returns a phone whose one form the office holds. */
async function delivered(state: 'office' | 'entered' | 'returned' = 'entered') {
  const phone = await openPhone()
  const id = await phone.save({ ChuHo: 'An', MatTich: '1', Lua: '0,3' }, [photo(100)])
  await phone.send()
  phone.province.settle(state, true)
  await phone.send()
  const knows = async () => JSON.stringify(await phone.forms()).includes('"An"')
  const knowsAfter = async (days: number) => {
    phone.province.nowMs += days * dayMs
    await phone.send()
    return knows()
  }
  const correct = async (chosen: string, typed: Record<string, string>) => {
    const draft = await phone.reopen(chosen)
    Object.assign(draft.content.typed, typed)
    await phone.finish(draft)
    return draft.id
  }
  return { ...phone, id, knows, knowsAfter, correct }
}

it('sends a correction with all answers and without the old photos, and edits one that has not left', async () => {
  const { id, correct, send, province } = await delivered()
  const last = await correct(await correct(id, { MatTich: '2' }), { MatTich: '0' })
  await send()
  expect([...province.forms.keys()]).toEqual([id, last])
  const { corrects, body } = province.forms.get(last) ?? {}
  expect([corrects, body?.answers.map(({ value }) => value), body?.photos]).toEqual([id, ['An', '0', '0.3'], []])
})

it('makes a chain of two corrections that two tabs write', async () => {
  const { id, reopen, finish, send, province } = await delivered()
  const [first, second] = [await reopen(id), await reopen(id)]
  await finish(first)
  await finish(second)
  await send()
  expect([...province.forms.values()].map(({ corrects }) => corrects)).toEqual([undefined, id, first.id])
})

it('keeps a correction that a member of 1.3.0 refuses, and sends other forms meanwhile', async () => {
  const { id, correct, save, send, province, states } = await delivered()
  const next = await correct(id, { MatTich: '2' })
  await save({ ChuHo: 'Bình' })
  province.link = (path) =>
    path.includes('corrects') ? new Response('Method Not Allowed', { status: 405 }) : undefined
  await send()
  expect(await states()).toEqual(['An: entered', 'An: phone', 'Bình: province'])
  province.link = () => undefined
  await send()
  expect(province.forms.get(next)?.corrects).toBe(id)
})

it('asks a correction for what the form asks today, and for the casualties that it had', async () => {
  const { id, reopen, province } = await delivered()
  province.definitions = [fullDamage]
  const { fields } = (await reopen(id)).content.definition
  const required = fields.filter((field) => field.required).map(({ name }) => name)
  expect([required, fields.at(-1)?.name]).toEqual([['ChuHo', 'Ngay', 'Chet', 'MatTich', 'BiThuong'], 'Lua'])
})

it.each([2009, 2027, 2040])('keeps the answers for 30 days, while the phone says %i', async (year) => {
  const { clock, knowsAfter } = await delivered()
  clock.ms = Date.UTC(year, 5)
  expect([await knowsAfter(29), await knowsAfter(2)]).toEqual([true, false])
})

it('keeps the answers for a week after he has seen the outcome, and anew after a return', async () => {
  const { id, store, province, knowsAfter } = await delivered()
  const see = () => store.run((t) => t.see([id]))
  await see()
  expect([await knowsAfter(0), await knowsAfter(6)]).toEqual([true, true])
  province.settle('returned', true)
  expect([await knowsAfter(0), await knowsAfter(10)]).toEqual([true, true])
  await see()
  expect([await knowsAfter(0), await knowsAfter(6), await knowsAfter(2)]).toEqual([true, true, false])
})

it('forgets in time also on a withdrawn slip', async () => {
  const { province, send, knows } = await delivered()
  province.refuse('', 410, 'withdrawn', { Date: new Date(province.nowMs + 31 * dayMs).toUTCString() })
  await send()
  expect(await knows()).toBe(false)
})

it('forgets at once the answers of an erased form, and offers no correction', async () => {
  const { id, province, knowsAfter, reopen } = await delivered()
  province.settle('entered', true, { erased: true })
  expect(await knowsAfter(0)).toBe(false)
  await expect(reopen(id)).rejects.toThrow("can't be opened")
})

it('removes a draft that corrects an erased form, and keeps only casualties that he has changed', async () => {
  for (const [typed, left] of [
    [{ Lua: '2' }, []],
    [{ MatTich: '0' }, [{ MatTich: '0' }]],
  ] as const) {
    const { id, province, knowsAfter, reopen, forms, store } = await delivered()
    const draft = await reopen(id)
    Object.assign(draft.content.typed, typed)
    draft.pictures = [photo(50)]
    await draft.write()
    province.settle('entered', true, { erased: true })
    expect([await knowsAfter(0), await knowsAfter(1)]).toEqual([false, false])
    expect((await forms()).slice(1).map(({ content }) => content?.typed)).toEqual(left)
    expect(await store.run((t) => t.pictures(draft.id))).toEqual([])
  }
})

it('sends a saved correction of an erased form, and forgets it once the office holds it', async () => {
  const { id, province, knowsAfter, correct } = await delivered()
  const next = await correct(id, { MatTich: '2' })
  province.settle('entered', true, { erased: true })
  expect([await knowsAfter(0), province.forms.get(next)?.corrects]).toEqual([true, id])
  province.settle('office', true)
  expect(await knowsAfter(0)).toBe(false)
})

it('keeps, and never sends, the photos that an erased form has missed', async () => {
  const { save, send, province, store, forms } = await openPhone()
  const id = await save({ ChuHo: 'An' }, [photo(100)])
  province.refuse('photos', 507, 'photos_full')
  await send()
  province.settle('entered', true, { erased: true, missed: true })
  province.link = () => undefined
  await send()
  const pictures = () => store.run((t) => t.pictures(id))
  expect([await forms(), await pictures()]).toMatchObject([[{ name: '', stranded: true }], [{ sha256: 'photo-100' }]])
  province.nowMs += 31 * dayMs
  await send()
  expect([await pictures(), province.log.includes('photo An')]).toEqual([[], false])
})

it('learns of a return after a year, and lets him write the form again', async () => {
  const { id, province, knowsAfter, states, correct, send } = await delivered('office')
  await knowsAfter(365)
  province.settle('returned', true)
  await send()
  expect(await states()).toEqual([': returned'])
  const again = await correct(id, { ChuHo: 'An', MatTich: '0' })
  await send()
  expect(province.forms.get(again)?.corrects).toBe(id)
})

it('asks about old forms of 1.3.0 in turn, with one request a pass, also across visits', async () => {
  const { store, province, newTab, forms, reopen } = await openPhone()
  const heldAt = { province: province.nowMs - 40 * dayMs, phone: 0 }
  const body = { form: 'damage', name: '', written_ms: 0, answers: [], photos: [] }
  await store.run((t) => {
    for (let order = 1; order <= 250; order++) {
      const id = `old-${order}`
      t.put({ id, order, revision: 1, name: '', title: damage.title, state: 'office', left: true, heldAt })
      province.forms.set(id, { body, state: 'returned', held: true, photos: {}, corrects: undefined })
    }
  })
  for (let visit = 0; visit < 3; visit++) await newTab().run(() => undefined)
  expect(province.log.filter((line) => line === 'status')).toHaveLength(3)
  expect((await forms()).filter(({ state }) => state !== 'returned')).toEqual([])
  expect((await reopen('old-1')).content).toMatchObject({ corrects: 'old-1', definition: { id: 'damage' } })
})

it("tells the time only by a clock that the province's doesn't contradict", async () => {
  const { clock, send, sender, newTab, store, province } = await openPhone()
  const times = async () => {
    const { clocks } = await store.run((t) => t.settings())
    return [sender.timeBy(clocks), newTab().timeBy(clocks)]
  }
  clock.ms += dayMs
  expect(await times()).toEqual([clock.ms, clock.ms])
  for (const year of [2040, 2009]) {
    clock.ms = Date.UTC(year, 0)
    expect(await times()).toEqual([undefined, undefined])
  }
  await send()
  expect(await times()).toEqual([province.nowMs, undefined]) // Such a clock begins again at each start.
})

it('opens a draft of 1.3.0, and sends its waiting form as it was saved', async () => {
  const { store, province, send, reopen } = await openPhone()
  const content = { definition: damage, typed: { ChuHo: 'An', MatTich: '1' }, photos: [] }
  const answers = [{ name: 'MatTich', label: 'Người mất tích', value: '1' }]
  const body = { form: 'damage', name: 'An', written_ms: 0, answers, photos: [] }
  await store.run((t) => {
    t.put({ id: 'draft', order: 1, revision: 3, name: 'An', state: 'draft', content })
    t.put({ id: 'saved', order: 2, revision: 4, name: 'An', state: 'phone', content: { ...content, body, alarm: '' } })
  })
  province.definitions = [fullDamage]
  await send()
  expect([(await reopen('draft')).content.typed, province.forms.get('saved')?.body]).toEqual([content.typed, body])
})
