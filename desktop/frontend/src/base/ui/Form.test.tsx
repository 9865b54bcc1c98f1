import { Checkbox, PasswordInput, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { act, fireEvent, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { useState } from 'react'
import { createPortal } from 'react-dom'
import { describe, expect, it, vi } from 'vitest'
import { Problem } from '../api/problem'
import { Link, navigate } from './router'
import { useSaveKeys } from './useSaveKeys'
import { draw } from '../../testkit/render'
import { Form, FormDialog } from './Form'
import { Page } from './Page'

const field = <input aria-label="Tên" />

function Saving({ send }: { send: () => Promise<void> }) {
  const save = useMutation({ mutationFn: send })
  return (
    <Form aria-label="Thôn" mutation={save} onSubmit={() => save.mutate()}>
      {field}
    </Form>
  )
}

describe('a form', () => {
  it('sends once, shows what the node refused, and can be sent again', async () => {
    let refuse: (problem: Problem) => void = () => undefined
    const send = vi.fn(() => new Promise<void>((_, reject) => (refuse = reject)))
    await draw(<Saving send={send} />)
    fireEvent.submit(screen.getByRole('form'))
    fireEvent.submit(screen.getByRole('form'))
    await userEvent.click(await screen.findByRole('button', { name: 'Đang lưu…' }))
    expect(send).toHaveBeenCalledOnce()
    act(() => refuse(new Problem('invalid', 422, 'Tên này đã có.')))
    expect((await screen.findByRole('alert')).textContent).toContain('Tên này đã có.')
    await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
    await waitFor(() => expect(send).toHaveBeenCalledTimes(2))
  })

  it('scrolls to the reason of a refusal, each time', async () => {
    const scroll = vi.spyOn(Element.prototype, 'scrollIntoView')
    await draw(<Saving send={() => Promise.reject(new Problem('invalid', 422, 'Tên này đã có.'))} />)
    for (const _ of [1, 2]) {
      scroll.mockClear()
      await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
      await waitFor(() => expect((scroll.mock.contexts.at(-1) as Element).textContent).toContain('Tên này đã có.'))
    }
  })

  it('lists the wrong fields after a try, goes to the first, and follows their correction', async () => {
    function Checked() {
      const [name, setName] = useState('')
      return (
        <Form onSubmit={vi.fn()}>
          <TextInput label="Ghi chú" error="Hơi dài." data-advice />
          <TextInput
            label="Tên"
            withAsterisk
            error={name === '' && 'Cần điền.'}
            onChange={(e) => setName(e.target.value)}
          />
          <PasswordInput label="Mật khẩu" error="Cần điền." />
          <Checkbox label="Đã xem" error="Cần đánh dấu." />
        </Form>
      )
    }
    const lines = () => screen.queryAllByRole('listitem').map((line) => line.textContent)
    await draw(<Checked />)
    expect(lines()).toEqual([])
    await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
    expect(lines()).toEqual(['Tên · Mật khẩu: Cần điền.', 'Đã xem: Cần đánh dấu.'])
    await userEvent.keyboard('Lan')
    expect(screen.getByLabelText(/^Tên/)).toHaveProperty('value', 'Lan')
    expect(lines()).toEqual(['Mật khẩu: Cần điền.', 'Đã xem: Cần đánh dấu.'])
    await userEvent.click(screen.getByRole('link', { name: 'Đã xem' }))
    expect(document.activeElement).toBe(screen.getByRole('checkbox'))
  })

  it('is sent by Ctrl+Enter alone when it is long', async () => {
    const onSubmit = vi.fn()
    await draw(
      <Form enterSubmits={false} onSubmit={onSubmit}>
        {field}
      </Form>,
    )
    await userEvent.type(screen.getByLabelText('Tên'), 'Nà Mẫu{Enter}')
    expect(onSubmit).not.toHaveBeenCalled()
    await userEvent.keyboard('{Control>}{Enter}{/Control}')
    expect(onSubmit).toHaveBeenCalledOnce()
  })

  it("takes Ctrl+S while it has the focus, and not the page's other form", async () => {
    const [own, other] = [vi.fn(), vi.fn()]
    function TwoForms() {
      useSaveKeys(other)
      return <Form onSubmit={own}>{field}</Form>
    }
    await draw(<TwoForms />)
    await userEvent.type(screen.getByLabelText('Tên'), 'Nà Mẫu{Control>}s{/Control}')
    expect(own).toHaveBeenCalledOnce()
    expect(other).not.toHaveBeenCalled()
  })

  it('asks before unsaved typing is left', async () => {
    navigate('/')
    await draw(
      <Form dirty onSubmit={vi.fn()}>
        <Link to="/kpi">Tổng quan</Link>
      </Form>,
    )
    await userEvent.click(screen.getByText('Tổng quan'))
    expect(location.pathname).toBe('/')
    await userEvent.click(await screen.findByRole('button', { name: 'Bỏ thay đổi' }))
    expect(location.pathname).toBe('/kpi')
  })

  it('in a dialog leaves the form behind it alone, and gives the focus back', async () => {
    const [outer, inner] = [vi.fn(), vi.fn()]
    function Nested() {
      const [opened, setOpened] = useState(false)
      return (
        <Form onSubmit={outer} submitLabel={null}>
          <button type="button" onClick={() => setOpened(true)}>
            Thêm
          </button>
          {createPortal(
            <FormDialog title="Thêm thôn" opened={opened} onClose={() => setOpened(false)} onSubmit={inner} />,
            document.body,
          )}
        </Form>
      )
    }
    await draw(<Nested />)
    await userEvent.click(screen.getByText('Thêm'))
    await userEvent.click(await screen.findByRole('button', { name: 'Lưu' }))
    expect([inner.mock.calls.length, outer.mock.calls.length]).toEqual([1, 0])
    await userEvent.click(screen.getByRole('button', { name: 'Hủy' }))
    expect(screen.queryByRole('dialog')).toBeNull()
    expect(document.activeElement).toBe(screen.getByText('Thêm'))
  })
})

it('a page keeps its title while its data fails, and reads it again when asked', async () => {
  const read = vi.fn<() => Promise<string>>()
  read.mockRejectedValueOnce(new Problem('forbidden', 403, 'Không có quyền.')).mockResolvedValue('Ba thôn')
  function Villages() {
    const query = useQuery({ queryKey: ['villages'], queryFn: read, retry: false })
    return (
      <Page title="Các thôn" query={query}>
        {(text) => <p>{text}</p>}
      </Page>
    )
  }
  await draw(<Villages />)
  expect((await screen.findByRole('alert')).textContent).toContain('Không có quyền.')
  expect(document.activeElement).toBe(screen.getByRole('heading', { name: 'Các thôn' }))
  await userEvent.click(screen.getByRole('button', { name: 'Thử lại' }))
  await screen.findByText('Ba thôn')
})
