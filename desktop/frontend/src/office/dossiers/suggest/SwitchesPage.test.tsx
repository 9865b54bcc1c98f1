import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { boats, schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { SwitchesPage } from './SwitchesPage'

it("has no switch that the office's pack has no use for", async () => {
  const fields = ['ThuTuc', 'PhanAnh'].flatMap((name) =>
    boats.fields
      .slice(0, 1)
      .map((field) => ({ ...field, name, label: { vi: name, en: name }, retired: name === 'ThuTuc' })),
  )
  const collections = [{ ...boats, id: 'suggestions', fields }]
  await draw(<SwitchesPage />, { api: fakeApi({ schema: () => Promise.resolve({ ...schema, collections }) }) })
  await screen.findByRole('switch', { name: 'PhanAnh' })
  expect(screen.queryByRole('switch', { name: 'ThuTuc' })).toBeNull()
})
