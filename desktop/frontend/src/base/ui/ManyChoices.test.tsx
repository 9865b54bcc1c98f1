import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { ManyChoices } from './ManyChoices'

it('takes the typed item on Enter, instead of submitting the form without it', async () => {
  const onChange = vi.fn()
  const onSubmit = vi.fn()
  await draw(
    <form onSubmit={onSubmit}>
      <ManyChoices label="Lĩnh vực" data={['Hộ tịch', 'Đất đai']} value={[]} onChange={onChange} />
      <button type="submit">Lưu</button>
    </form>,
    { api: fakeApi({}) },
  )
  await userEvent.type(screen.getByRole('combobox', { name: 'Lĩnh vực' }), 'đất{Enter}')
  expect(onChange.mock.calls).toEqual([[['Đất đai']]])
  expect(onSubmit).not.toHaveBeenCalled()
})
