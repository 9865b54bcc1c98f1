import { act, fireEvent, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { lazyComponent, load } from '.'
import { sendInSession } from '../api/inSession'
import { Problem } from '../api/problem'
import { writeSession } from '../api/session'
import { useKeptText } from '../drafts/useKeptDraft'
import { Form } from '../ui/Form'
import { missingPart } from './load'
import { MissingPartNotice } from './MissingPart'
import { prepareReload } from './reload'

const gone = () => Promise.reject<{ Part: () => null }>(new TypeError('Failed to fetch dynamically imported module'))
const GonePage = lazyComponent(gone, 'Part')
const GoneDialog = lazyComponent(gone, 'Part', { quiet: true })

const realLocation = location
const reload = vi.fn<() => void>()
const answer = vi.fn<typeof fetch>()
const goTo = (pathname: string) => vi.stubGlobal('location', { pathname, search: '', reload })
const press = async (name: string) => userEvent.click(await screen.findByRole('button', { name }))

beforeEach(() => {
  reload.mockReset()
  answer.mockReset().mockResolvedValue(new Response())
  vi.spyOn(globalThis, 'fetch').mockImplementation(answer)
  goTo('/')
  fireEvent.click(document.body)
  goTo('/reports')
})

afterEach(() => {
  vi.stubGlobal('location', realLocation)
  act(() => missingPart.set(false))
})

function Petition({ keeps = false, dirty = false }) {
  const [text, setText, draft] = useKeptText({ name: 'petition', title: 'Đơn' })
  return (
    <>
      <MissingPartNotice />
      <GoneDialog />
      <Form onSubmit={() => undefined} dirty={dirty} {...(keeps && { draft })}>
        {keeps ? <input value={text} onChange={(event) => setText(event.currentTarget.value)} /> : <input />}
      </Form>
    </>
  )
}

test('a missing page that was just opened reloads the tab, but only once the node answers', async () => {
  answer.mockRejectedValueOnce(new TypeError('Failed to fetch'))
  await draw(<GonePage />)
  await waitFor(() => expect(reload).toHaveBeenCalledTimes(1))
  expect(answer).toHaveBeenCalledTimes(2)
})

test.each(['pressed a key', 'left'])('a missing page does not reload after she has %s', async (what) => {
  let respond: (value: Response) => void = () => {}
  answer.mockReturnValueOnce(new Promise((resolve) => (respond = resolve)))
  const { unmount } = await draw(<GonePage />)
  await waitFor(() => expect(answer).toHaveBeenCalled())
  if (what === 'left') unmount()
  else await userEvent.keyboard('a')
  respond(new Response())
  expect(await prepareReload()).toBeNull()
  expect(reload).not.toHaveBeenCalled()
})

test('a missing dialog offers a reload, which can be put off', async () => {
  await draw(<Petition />)
  await press('Để sau')
  expect(screen.queryByRole('alert')).toBeNull()
  expect(answer).not.toHaveBeenCalled()
  expect(reload).not.toHaveBeenCalled()
})

test('the page stays while a proxy answers in place of the node', async () => {
  answer.mockResolvedValue(new Response(null, { status: 503 }))
  await draw(<Petition />)
  await press('Tải lại trang')
  await screen.findByText(/chưa trả lời/)
  expect(reload).not.toHaveBeenCalled()
})

test('a reload is refused until the node has taken the draft', async () => {
  const api = fakeApi()
  vi.mocked(api.keepForm).mockRejectedValue(new Problem('unauthenticated', 401, ''))
  await draw(<Petition keeps />, { api })
  await userEvent.type(screen.getByRole('textbox'), 'Cầu treo')
  await press('Tải lại trang')
  await screen.findByText(/có thể chưa được lưu/)
  expect(reload).not.toHaveBeenCalled()

  vi.mocked(api.keepForm).mockReset().mockResolvedValue(undefined)
  await press('Tải lại trang')
  await waitFor(() => expect(reload).toHaveBeenCalled())
  expect(api.keepForm).toHaveBeenCalledWith(expect.objectContaining({ form: { text: 'Cầu treo' } }))
})

test.each([false, true])('work that no draft keeps is discarded only if she says so (guarded: %s)', async (dirty) => {
  await draw(<Petition dirty={dirty} />)
  if (!dirty) await userEvent.type(screen.getByRole('textbox'), 'Cầu treo')
  await press('Tải lại trang')
  await screen.findByText(/có thể chưa được lưu/)
  expect(reload).not.toHaveBeenCalled()
  await press('Bỏ nội dung đó và tải lại')
  await waitFor(() => expect(reload).toHaveBeenCalled())
})

test('a search and a form that has closed do not hold up a reload', async () => {
  const { rerender } = await draw([<input key="search" type="search" />, <input key="name" />])
  await userEvent.type(screen.getByRole('searchbox'), 'khai')
  await userEvent.type(screen.getByRole('textbox'), 'Hòa')
  expect(await prepareReload()).toBe('typing')
  rerender([<input key="search" type="search" />])
  expect(await prepareReload()).toBeNull()
})

test('a chosen file holds up a reload even beside a kept draft, and the bar of the first page does not', async () => {
  await draw(
    <>
      <input aria-keyshortcuts="/" />
      <div data-draft-kept>
        <input type="file" aria-label="Tệp" />
      </div>
    </>,
  )
  await userEvent.type(screen.getByRole('textbox'), 'khai')
  expect(await prepareReload()).toBeNull()
  await userEvent.upload(screen.getByLabelText('Tệp'), new File(['%PDF-'], 'cong-van.pdf'))
  expect(await prepareReload()).toBe('typing')
})

test('a reload waits for a save that is under way', async () => {
  writeSession({ secret: 's', officer: { id: 'o1', name: 'Hòa' }, passwordSet: true, byCode: false })
  let respond: (value: Response) => void = () => {}
  void sendInSession(() => new Promise((resolve) => (respond = resolve)))
  await draw(<Petition />)
  await press('Tải lại trang')
  await screen.findByText('Đang chuẩn bị tải lại…')
  expect(answer).not.toHaveBeenCalled()
  respond(new Response())
  await waitFor(() => expect(reload).toHaveBeenCalled())
})

test('load explains a missing part, and passes on an error in the part itself', async () => {
  await draw(null)
  await expect(load(() => Promise.reject(new RangeError('locale')))).rejects.toThrow(RangeError)
  await expect(load(gone, { background: true })).rejects.toThrow(Problem)
  expect(missingPart.get()).toBe(false)
  await expect(load(gone)).rejects.toMatchObject({ detail: 'Chưa tải được một phần của trang.' })
  expect(missingPart.get()).toBe(true)
})
