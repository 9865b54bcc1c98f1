import { act, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, onTestFinished, vi } from 'vitest'
import { fakeDrafts, keptDraft } from '../../testkit/drafts'
import { draw, fakeApi } from '../../testkit/render'
import { Problem } from '../api/problem'
import { Form } from '../ui/Form'
import { chooseDraft } from './choice'
import { useKeptText } from './useKeptDraft'
import type { FakeApi } from '../../testkit/calls'

const nothing = () => undefined

function Note({ onCancel = nothing }: { onCancel?: () => void }) {
  const [text, setText, draft] = useKeptText({
    name: 'note',
    title: (typed) => `Ghi chú ${typed}`,
    register: 'letters',
  })
  return (
    <Form draft={draft} confirmCancel onSubmit={draft.saved} onCancel={onCancel} data-ready={draft.ready}>
      <input value={text} onChange={(event) => setText(event.currentTarget.value)} />
      <button type="button" onClick={() => void draft.park()}>
        park
      </button>
    </Form>
  )
}

async function open(calls: Partial<FakeApi>, onCancel?: () => void) {
  const page = await draw(<Note onCancel={onCancel ?? nothing} />, { api: fakeApi(calls) })
  await waitFor(() => expect(page.container.querySelector('[data-ready=true]')).not.toBeNull())
  return { ...page, input: page.container.querySelector('input') as HTMLInputElement }
}

const press = (name: string) => userEvent.click(screen.getByRole('button', { name }))
const reload = () => act(() => void window.dispatchEvent(new Event('pagehide')))
const closingAsks = () => !window.dispatchEvent(new Event('beforeunload', { cancelable: true }))
const textsOf = ({ kept }: ReturnType<typeof fakeDrafts>) => kept.map(({ form }) => form.text)

it('keeps the last keys of a form that is left, and continues them as one draft', async () => {
  const node = fakeDrafts()
  const first = await open(node.calls)
  await userEvent.type(first.input, 'Dở')
  first.unmount()
  expect(node.kept).toMatchObject([
    { title: 'Ghi chú Dở', register: 'letters', address: location.pathname + location.search },
  ])
  const second = await open(node.calls)
  screen.getByText(/chưa lưu vào sổ/)
  await userEvent.type(second.input, ' dang')
  reload()
  expect(textsOf(node)).toEqual(['Dở dang'])
})

it('keeps typing without being left', async () => {
  const node = fakeDrafts()
  await userEvent.type((await open(node.calls)).input, 'a')
  await waitFor(() => expect(textsOf(node)).toEqual(['a']))
})

it.each([[['Lưu']], [['Bỏ bản nháp']], [['Hủy', 'Bỏ thay đổi']]])('leaves no draft after %s', async (buttons) => {
  const node = fakeDrafts(keptDraft('note~1', { text: 'Dở' }))
  const { input, unmount } = await open(node.calls)
  await userEvent.type(input, '!')
  for (const name of buttons) await press(name)
  unmount()
  expect(node.kept).toEqual([])
})

it('keeps the draft of a long form if she decides not to cancel it', async () => {
  const node = fakeDrafts(keptDraft('note~1', { text: 'Dở' }))
  const onCancel = vi.fn()
  await open(node.calls, onCancel)
  await press('Hủy')
  await press('Ở lại')
  expect(onCancel).not.toHaveBeenCalled()
  expect(textsOf(node)).toEqual(['Dở'])
})

it('never lets two windows overwrite each other, even if both have opened the same draft', async () => {
  const node = fakeDrafts(keptDraft('note~1', { text: 'Dở' }))
  const [one, other] = [await open(node.calls), await open(node.calls)]
  await userEvent.type(one.input, ' một')
  await userEvent.type(other.input, ' hai')
  reload()
  expect(new Set(textsOf(node))).toEqual(new Set(['Dở hai', 'Dở một']))
})

it('passes over a draft that another tab has open, and prefers the one that this tab had', async () => {
  const locks = { query: () => Promise.resolve({ held: [{ name: 'vungxa.draft.note~1' }] }), request: vi.fn() }
  Object.defineProperty(navigator, 'locks', { value: locks, configurable: true })
  onTestFinished(() => void Reflect.deleteProperty(navigator, 'locks'))
  const node = fakeDrafts(...['1', '2', '3'].map((text) => keptDraft(`note~${text}`, { text })))
  sessionStorage.setItem('vungxa.draft.note', 'note~3')
  const reloaded = await open(node.calls)
  expect(reloaded.input.value).toBe('3')
  reloaded.unmount()
  expect((await open(node.calls)).input.value).toBe('2')
})

it('opens a parked draft only when it is chosen', async () => {
  const node = fakeDrafts()
  const first = await open(node.calls)
  await userEvent.type(first.input, 'Bà Mai')
  await press('park')
  await waitFor(() => expect(first.input.value).toBe(''))
  await userEvent.type(first.input, 'Ông Sử{Enter}')
  first.unmount()
  expect(textsOf(node)).toEqual(['Bà Mai'])
  expect((await open(node.calls)).input.value).toBe('')
  chooseDraft(node.kept[0]?.key ?? '')
  expect((await open(node.calls)).input.value).toBe('Bà Mai')
})

it('says why the node refuses a draft, parks nothing, and asks before the window closes', async () => {
  const refusal = new Problem('too_large', 413, 'Bạn đã có 40 bản nháp.')
  const { input } = await open({ keepForm: () => Promise.reject(refusal) })
  await userEvent.type(input, 'Bà Mai')
  await press('park')
  await screen.findByText('Chưa giữ được bản nháp. Bạn đã có 40 bản nháp.')
  expect(input.value).toBe('Bà Mai')
  expect(closingAsks()).toBe(true)
})

it('tries again by itself when the node was away', async () => {
  const node = fakeDrafts()
  const keepForm = vi.fn(node.calls.keepForm).mockRejectedValueOnce(new Problem('unreachable', 0, ''))
  await userEvent.type((await open({ ...node.calls, keepForm })).input, 'a')
  await waitFor(() => expect(textsOf(node)).toEqual(['a']))
  await waitFor(() => expect(closingAsks()).toBe(false))
})

it("doesn't replace what she has typed with a draft that arrives later", async () => {
  const node = fakeDrafts(keptDraft('note~1', { text: 'Cũ' }))
  let answer = nothing as () => void
  const answered = new Promise<void>((resolve) => (answer = resolve))
  const api = fakeApi({ ...node.calls, drafts: () => answered.then(node.calls.drafts) })
  const { container } = await draw(<Note />, { api })
  await userEvent.type(screen.getByRole('textbox'), 'Mới')
  answer()
  await waitFor(() => expect(container.querySelector('[data-ready=true]')).not.toBeNull())
  reload()
  expect(textsOf(node)).toEqual(['Mới', 'Cũ'])
})
