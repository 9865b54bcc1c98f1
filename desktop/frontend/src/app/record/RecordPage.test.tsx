import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it } from 'vitest'
import { boat, boats, nodeState, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { NewPage } from './RecordPage'

it.each([
  ['Tỉnh Điện Biên', true],
  ['', false],
])('promises to send a save on only if the office has a province: "%s"', async (province, promised) => {
  const api = fakeApi({
    node: () => Promise.resolve({ ...nodeState, province }),
    create: () => Promise.resolve(boat()),
  })
  await draw(<NewPage schema={schema} collection={boats} />, { api })
  await userEvent.type(await screen.findByLabelText('Ten (vi)', { selector: 'input' }), 'Sao Mai')
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await screen.findByText('Đã lưu trên máy này.')
  expect(screen.queryByText(/tự gửi lên tỉnh/) !== null).toBe(promised)
})
