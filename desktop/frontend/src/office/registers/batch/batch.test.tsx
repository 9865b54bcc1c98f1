import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { describe, expect, it, vi } from 'vitest'
import { Problem } from '../../../base/api/problem'
import type { Search } from '../../../base/api/types'
import { SessionProvider } from '../../../base/ui/session'
import { boat, boats, nodeState, schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { ListPage } from '../../../feature/list/ListPage'
import { AwayButton, Handover } from './Handover'
import type { BatchRow } from './calls'
import type { FakeApi } from '../../../testkit/calls'

const work = { ...boats, assignable: true, submit: { vi: 'Trình ký', en: 'Submit' } }
const ids = ['b1', 'b2', 'b3', 'b4', 'b5']

/** Answers as the node does: each row with its next version, or refused. */
function answer(rows: BatchRow[], version: string, refuses: string, why: string) {
  const outcome = (row: BatchRow) =>
    row.id === refuses ? { ...row, refused: { vi: why, en: why } } : { ...row, version }
  return Promise.resolve({ rows: rows.map((row) => ({ ...outcome(row), name: `Tàu ${row.id}` })) })
}

/** Five boats, of which a page shows four. */
function office(more: Partial<FakeApi> = {}) {
  return fakeApi({
    search: vi.fn((_: string, { limit, ids: only }: Search) => {
      const items = (only ?? ids.slice(0, limit === 200 ? 5 : 4)).map((id) => boat({ Ten: id }, { id, title: id }))
      return Promise.resolve({ items, total: 5, next: limit === 200 ? null : 'p2', as_of_ms: nodeState.now_ms })
    }),
    assignees: () => Promise.resolve({ officers: ['Hoa', 'Sơn'].map((name) => ({ id: name.toLowerCase(), name })) }),
    previewBatch: vi.fn<FakeApi['previewBatch']>(({ rows }) => answer(rows, 'v1', 'b2', 'Đã xong')),
    runBatch: vi.fn<FakeApi['runBatch']>(({ rows }) => answer(rows, 'v2', '', '')),
    takeBackBatch: vi.fn<FakeApi['takeBackBatch']>((rows) => answer(rows, 'v3', 'b3', 'Đã có người sửa')),
    ...more,
  })
}

const box = (id: string) => screen.findByRole<HTMLInputElement>('checkbox', { name: `Chọn ${id}` })
const ticked = () => screen.getAllByRole<HTMLInputElement>('checkbox', { name: /Chọn b/ }).map((one) => one.checked)
const press = async (name: string) => userEvent.click(await screen.findByRole('button', { name }))
const at = (version: string, ...some: string[]) => some.map((id) => ({ collection: boats.id, id, version }))

describe('a selection', () => {
  it('takes a range with Shift, and survives a search', async () => {
    const { api } = await draw(<ListPage schema={schema} collection={work} />, { api: office() })
    const user = userEvent.setup()
    await user.click(await box('b1'))
    await user.keyboard('{Shift>}')
    await user.click(await box('b3'))
    await user.keyboard('{/Shift}')
    expect(ticked()).toEqual([true, true, true, false])
    await user.type(screen.getByRole('searchbox'), 'sao{Enter}')
    await waitFor(() =>
      expect(api.search).toHaveBeenCalledWith(work.id, expect.objectContaining({ text: 'sao' }), expect.anything()),
    )
    await screen.findByText('Đã chọn 3 dòng')
  })

  it('works by keys alone', async () => {
    await draw(<ListPage schema={schema} collection={work} />, { api: office() })
    await box('b1')
    await userEvent.keyboard('jjxjjX')
    expect(ticked()).toEqual([false, true, true, true])
    await userEvent.keyboard('ag')
    expect(ticked()).toEqual([true, true, true, true])
    expect(document.activeElement?.textContent).toBe('Giao cho')
  })

  it('is all that is printed, and offers no more than that in a register without work', async () => {
    vi.spyOn(window, 'print').mockImplementation(() => undefined)
    const printedList = vi.fn(() => Promise.resolve({ title: 'Sổ', columns: [], rows: [], totals: [], as_of_ms: 0 }))
    await draw(<ListPage schema={schema} collection={boats} />, { api: office({ printedList }) })
    await userEvent.click(await box('b3'))
    expect(screen.queryByRole('button', { name: 'Giao cho' })).toBeNull()
    await press('In, Excel')
    await screen.findByText('Chỉ 1 dòng đã chọn')
    await userEvent.click(screen.getAllByRole('menuitem')[0] as HTMLElement)
    await waitFor(() => expect(printedList.mock.calls).toMatchObject([[boats.id, { search: { ids: ['b3'] } }]]))
  })
})

describe('a batch', () => {
  it('tells its plan, runs the accepted rows of all pages, and names what it could not take back', async () => {
    const { api } = await draw(<ListPage schema={schema} collection={work} />, { api: office() })
    await userEvent.click(await box('mọi dòng ở trang này'))
    await press('Chọn cả 5 dòng')
    await screen.findByText('Đã chọn 5 dòng')
    await press('Giao cho')
    await userEvent.click(await screen.findByRole('menuitem', { name: 'Sơn' }))
    await screen.findByText('Sẽ giao 4 việc cho Sơn.')
    expect(screen.getByRole('listitem').textContent).toBe('Tàu b2Đã xong')
    expect(api.runBatch).not.toHaveBeenCalled()

    await press('Giao 4 việc')
    await screen.findByText('Đã giao 4 việc cho Sơn.')
    const rows = at('v1', 'b1', 'b3', 'b4', 'b5')
    expect(api.runBatch).toHaveBeenCalledWith({ action: 'assign', to: 'sơn', rows }, expect.any(String))
    expect(screen.getByRole('listitem').textContent).toBe('Tàu b2Đã xong')

    await press('Hoàn tác')
    await screen.findByText('Đã hoàn tác 3 việc.')
    expect(api.takeBackBatch).toHaveBeenCalledWith(at('v2', 'b1', 'b3', 'b4', 'b5'), expect.any(String))
    expect(screen.getByRole('listitem').textContent).toBe('Tàu b3Đã có người sửa')
  })

  it('is repeated with the same key after its answer was lost', async () => {
    const runBatch = vi.fn<FakeApi['runBatch']>(({ rows }) => answer(rows, 'v2', '', ''))
    runBatch.mockRejectedValueOnce(new Problem('unavailable', 503, 'Mất kết nối'))
    await draw(<ListPage schema={schema} collection={work} />, { api: office({ runBatch }) })
    await userEvent.click(await box('b1'))
    await press('Trình ký')
    await press('Trình 1 việc')
    await within(screen.getByRole('dialog')).findByRole('alert')
    await press('Trình 1 việc')
    await screen.findByText('Đã trình 1 việc.')
    expect(runBatch.mock.calls[1]).toEqual(runBatch.mock.calls[0])
  })
})

describe('a handover', () => {
  const rows = Array.from({ length: 201 }, (_, i) => ({ collection: boats.id, id: `w${i}` }))
  const openWork = () => Promise.resolve({ rows })

  it('proposes the stand-in, says why, and sends more work than a batch takes in parts', async () => {
    const api = office({ openWork })
    await draw(<Handover schema={schema} officer="hoa" why="away" standIn="sơn" onClose={vi.fn()} />, { api })
    await screen.findByText('Sẽ giao 201 việc cho Sơn.')
    expect(screen.queryByRole('option', { name: 'Hoa' })).toBeNull()
    await press('Bàn giao việc')
    await screen.findByText('Đã giao 201 việc cho Sơn.')
    const sent = vi.mocked(api.runBatch).mock.calls.map(([request]) => `${request.handover} ${request.rows.length}`)
    expect(sent).toEqual(['away 200', 'away 1'])
  })

  it('offers the work of an officer who has left', async () => {
    const api = office({ openWork: vi.fn(openWork) })
    const items = [{ code: 'lan', label: { vi: 'Lan', en: 'Lan' }, ended: true }]
    const CanBo = { label: boats.label, source: null, confidence: null, open: true, items }
    const session = { secret: 's', officer: { id: 'hoa', name: 'Hoa' }, passwordSet: true, byCode: false }
    const control = { session, signOut: vi.fn(), lock: vi.fn(), askPassword: vi.fn() }
    await draw(
      <SessionProvider value={control}>
        <AwayButton schema={{ ...schema, code_lists: { CanBo } }} />
      </SessionProvider>,
      { api },
    )
    await press('Bàn giao việc')
    await userEvent.selectOptions(await screen.findByLabelText(/Người đi vắng/), 'Lan (đã thôi làm)')
    await userEvent.selectOptions(await screen.findByLabelText('Bàn giao cho'), 'Sơn')
    await screen.findByText('Sẽ giao 201 việc cho Sơn.')
    expect(api.openWork).toHaveBeenLastCalledWith('lan')
    expect(vi.mocked(api.previewBatch).mock.lastCall?.[0].handover).toBe('left')
  })

  it('moves nothing while the officer could not be disabled', async () => {
    const api = office({ openWork })
    const first = { label: 'Thôi làm việc', save: vi.fn(), isPending: false, error: null }
    await draw(<Handover {...{ schema, first }} officer="hoa" why="left" standIn="sơn" onClose={vi.fn()} />, { api })
    await screen.findByText('Sẽ giao 201 việc cho Sơn.')
    await press('Thôi làm việc')
    expect(first.save).toHaveBeenCalledOnce()
    expect(api.runBatch).not.toHaveBeenCalled()
  })
})
