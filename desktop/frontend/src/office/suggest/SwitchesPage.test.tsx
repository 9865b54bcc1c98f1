import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { boats, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { SwitchesPage } from './SwitchesPage'

it("has no switch for a register that the office doesn't keep", async () => {
  const fields = ['ThuTuc', 'PhanAnh'].flatMap((name) =>
    boats.fields.slice(0, 1).map((field) => ({ ...field, name, label: { vi: name, en: name } })),
  )
  const collections = [
    { ...boats, id: 'suggestions', fields },
    { ...boats, id: 'petitions' },
  ]
  await draw(<SwitchesPage />, { api: fakeApi({ schema: () => Promise.resolve({ ...schema, collections }) }) })
  await screen.findByRole('switch', { name: 'PhanAnh' })
  expect(screen.queryByRole('switch', { name: 'ThuTuc' })).toBeNull()
})
