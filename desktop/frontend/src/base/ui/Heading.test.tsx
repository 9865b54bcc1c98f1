import { Modal } from '@mantine/core'
import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it } from 'vitest'
import { draw } from '../../testkit/render'
import { Heading } from './Heading'

function page({ asking, read }: { asking: boolean; read: boolean }) {
  return (
    <>
      <Modal opened={asking} onClose={() => undefined} title="Mật khẩu">
        <input aria-label="next" data-autofocus />
      </Modal>
      {read && <Heading document="Hồ sơ">Hồ sơ</Heading>}
    </>
  )
}

it('leaves the focus in a dialog that was there before the page, and takes it when that closes', async () => {
  const { rerender } = await draw(page({ asking: true, read: false }))
  const input = await screen.findByLabelText('next')
  await waitFor(() => expect(document.activeElement).toBe(input))
  rerender(page({ asking: true, read: true }))
  await userEvent.keyboard('abc')
  expect(input).toHaveProperty('value', 'abc')
  rerender(page({ asking: false, read: true }))
  await waitFor(() => expect(document.activeElement).toBe(screen.getByRole('heading', { name: 'Hồ sơ' })))
})
