import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it } from 'vitest'
import type { CodeList, Schema } from '../../base/api/types'
import { boats, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { UnsurePage } from './UnsurePage'

const both = (vi: string) => ({ vi, en: vi })
const items = Object.values(schema.code_lists).flatMap((list) => list.items)
const list = (name: string): CodeList => ({ label: both(name), confidence: '?', open: true, source: null, items })

it('leaves out rules, empty lists and the office’s own lists', async () => {
  const unsure: Schema = {
    ...schema,
    collections: [
      { ...boats, label: both('Hồ sơ'), confidence: 'S' },
      { ...boats, label: both('Giờ làm việc'), confidence: '?', defaults: [{ Thu: '2-6' }] },
    ],
    code_lists: {
      DoKhan: list('Độ khẩn'),
      CanBo: { ...list('Cán bộ'), records: 'officers' },
      LinhVuc: { ...list('Lĩnh vực'), items: [] },
    },
  }
  await draw(<UnsurePage schema={unsure} />, { api: fakeApi({}) })
  for (const name of ['Giờ làm việc', 'Cán bộ', 'Lĩnh vực']) expect(screen.queryByText(name)).toBeNull()
  screen.getByRole('button', { name: 'Xem: Hồ sơ' })
  await userEvent.click(screen.getByRole('button', { name: 'Xem: Độ khẩn' }))
  await screen.findByRole('dialog', { name: 'Đối chiếu: Độ khẩn' })
})
