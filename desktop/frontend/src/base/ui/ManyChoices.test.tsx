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

it('closes the list once a typed item is chosen, and opens it for the next', async () => {
  const onChange = vi.fn()
  await draw(<ManyChoices label="Lĩnh vực" data={['Hộ tịch', 'Đất đai']} onChange={onChange} />)
  const input = screen.getByRole('combobox', { name: 'Lĩnh vực' })
  await userEvent.type(input, 'đất')
  await userEvent.click(await screen.findByRole('option', { name: 'Đất đai' }))
  expect(screen.queryByRole('listbox')).toBeNull()
  await userEvent.keyboard('hộ{Enter}')
  expect(onChange).toHaveBeenLastCalledWith(['Đất đai', 'Hộ tịch'])
})
