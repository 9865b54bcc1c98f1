import { fireEvent, screen, waitFor } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { maxBatch } from '../../base/api/batches'
import { Problem } from '../../base/api/problem'
import type { AffectedHousehold } from '../../base/api/reports'
import type { Values } from '../../base/api/types'
import { useSelection, type Selection } from '../../feature/list/useSelection'
import { boat, boats, field, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { DamageDialog } from './DamageDialog'
import { ReliefSheets } from './ReliefSheets'

const day = '2026-07-20'
const label = { vi: 'Gạo', en: 'Rice' }
const fields = [
  field('ChuHo', 'text'),
  field('Ho', 'text'),
  field('GiaSuc', 'integer'),
  field('Gao', 'integer', { label }),
]
const sections = [['ChuHo'], ['GiaSuc', 'Gao']].map((names) => ({ label: boats.label, fields: names }))
const pack = { schema, collection: { ...boats, id: 'damages', fields, sections } }
const entry = (id: string, values: Values) => ({ id, version: 'opened', by: 'Lan', values })
const home = (id: string) => ({ id, hamlet: 'Nà Pò', values: { ChuHo: id }, entries: [entry(id, { ChuHo: id })] })
const save = () => fireEvent.click(screen.getByRole('button', { name: 'Lưu' }))

/** Types an amount of rice. Saving fails for the household of Chu, which a colleague has deleted. */
async function giveRice(homes: AffectedHousehold[]) {
  const change = vi.fn((_: string, id: string) =>
    id === 'Chu' ? Promise.reject(new Problem('not_found', 404, '')) : Promise.resolve(boat({}, { version: 'saved' })),
  )
  const dialog = <DamageDialog pack={pack} day={day} homes={homes} listed={homes} onSaved={vi.fn()} close={vi.fn()} />
  await draw(dialog, { api: fakeApi({ change }) })
  fireEvent.change(await screen.findByLabelText(/^Gạo/), { target: { value: '15' } })
  return change
}

it.each([
  { confirmed: false, values: { Gao: 15 } },
  { confirmed: true, values: { Gao: 15, GiaSuc: 5, Ho: '1' } },
])('settles and links entries only if they are confirmed: $confirmed', async ({ confirmed, values }) => {
  const picked = entry('picked', { Ho: '1', GiaSuc: 5 })
  const entries = [picked, entry('typed', { GiaSuc: 1 })]
  const change = await giveRice([{ ...home('Hòa'), values: picked.values, differing: ['GiaSuc'], entries }])
  if (confirmed) fireEvent.click(screen.getByLabelText(/Đúng là một hộ/))
  save()
  await waitFor(() => expect(change).toHaveBeenCalledWith('damages', 'typed', { version: 'opened', values }))
})

it('goes on after a household that fails, names it, and retries from the saved versions', async () => {
  const change = await giveRice(['Hòa', 'Chu', 'Mai'].map(home))
  save()
  await screen.findByText('Đã lưu cho 2 hộ. Chưa lưu được: Chu · Nà Pò.')
  await waitFor(() => expect(screen.getAllByRole('alert')).toHaveLength(2))
  save()
  await waitFor(() => expect(change).toHaveBeenCalledWith('damages', 'Mai', { version: 'saved', values: { Gao: 15 } }))
})

const many = Array.from({ length: maxBatch + 1 }, (_, i) => ({ id: String(i), title: '' }))

function SelectAll(selection: Selection) {
  return useSelection(many, selection, Infinity).heading
}

it('selects more rows than fit in a batch', async () => {
  const select = vi.fn()
  await draw(<SelectAll selected={[]} select={select} />)
  fireEvent.click(screen.getByRole('checkbox'))
  expect(select).toHaveBeenCalledWith(many.map(({ id }) => id))
})

it('says on paper that a selection is a part, and that an erased row may be a duplicate', async () => {
  await draw(<ReliefSheets pack={pack} day={day} homes={[home('')]} total={3} />)
  expect(document.body.textContent).toMatch(/Trích 1 trong 3 hộ.*có thể trùng dòng khác/)
})
