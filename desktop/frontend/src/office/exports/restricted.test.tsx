import { fireEvent, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, it, vi } from 'vitest'
import type { Task } from '../../base/api/types'
import { ListPage } from '../../feature/list/ListPage'
import { boat, boats, nodeState, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { ExportDeleted } from './ExportDeleted'
import { ExportTasks } from './ExportTasks'

const label = { vi: 'Tên', en: 'Name' }
const collection = { ...boats, secret: true, printed: { title: label, columns: [{ field: 'Ten', label }] } }
const items = [boat({ Ten: 'Sao Mai' }, { id: 'b1' }), boat({ Ten: 'Lê Kín' }, { id: 'b2', secret: true })]
const found = () => Promise.resolve({ items, total: 2, next: null, as_of_ms: nodeState.now_ms })
const tasks = [{ who: 'Sao Mai' }, { who: 'Lê Kín', secret: true }] as Task[]
const made = () => Promise.resolve({ result: { rows: 1, damaged: 0 }, file: new Blob() })

// jsdom can't download a file.
beforeEach(() => void vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue())

// The last turn shows that the menu has forgotten the tick.
const turns = [false, true, false]

async function choose(name: string | RegExp, asks: boolean) {
  await userEvent.click(await screen.findByRole('button', { name: /Excel/ }))
  if (asks) await userEvent.click(await screen.findByRole('menuitemcheckbox', { name: 'Kèm cả hồ sơ hạn chế' }))
  await userEvent.click((await screen.findAllByRole('menuitem', { name }))[0] as HTMLElement)
}

it.each([
  ['work', <ExportTasks key="work" title="Việc" read={() => ({ items: tasks, cut: false })} />],
  ['deleted records', <ExportDeleted key="deleted" schema={schema} collection={collection} />],
])('a file of %s has restricted rows only when the officer has just asked', async (_, menu) => {
  const api = fakeApi({ deleted: found, exportTable: vi.fn(made) })
  await draw(menu, { api })
  for (const [turn, asks] of turns.entries()) {
    await choose('Excel (.xlsx)', asks)
    await waitFor(() => expect(api.exportTable).toHaveBeenCalledTimes(turn + 1))
    const sent = JSON.stringify(vi.mocked(api.exportTable).mock.lastCall?.[0])
    expect([sent.includes('Sao Mai'), sent.includes('Lê Kín')]).toEqual([true, asks])
  }
  await screen.findAllByText(/Không kèm 1 hồ sơ hạn chế/)
})

it('a register is printed and exported with restricted content only when the officer has just asked', async () => {
  vi.spyOn(window, 'print').mockReturnValue()
  const api = fakeApi({
    search: found,
    exportList: vi.fn(made),
    printedList: (_, { restricted }) => {
      const rows = ['Sao Mai', restricted ? 'Lê Kín' : '•••'].map((id) => ({ id, volume: '', cells: [id] }))
      return Promise.resolve({
        title: 'Sổ',
        columns: [{ field: 'Ten', heading: 'Tên' }],
        rows,
        totals: [],
        as_of_ms: 0,
      })
    },
  })
  await draw(<ListPage schema={schema} collection={collection} />, { api })
  const paper = () => document.querySelector('[data-paper]')?.textContent ?? ''
  for (const asks of turns) {
    await choose(/^In\b/, asks)
    await waitFor(() => expect(paper()).toContain('Sao Mai'))
    expect(paper().includes('Lê Kín')).toBe(asks)
    fireEvent(window, new Event('afterprint'))
    await choose('Excel (.xlsx)', asks)
  }
  await waitFor(() => expect(vi.mocked(api.exportList).mock.calls.map(([, body]) => body.restricted)).toEqual(turns))
})
