import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { Problem } from '../../base/api/problem'
import type { Rec } from '../../base/api/types'
import { navigate } from '../../base/ui/router'
import { boat, boats, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { RecordForm } from './RecordForm'

const onSaved = vi.fn()
const onCancel = vi.fn()

function form(record: Rec | null) {
  return <RecordForm schema={schema} collection={boats} record={record} onSaved={onSaved} onCancel={onCancel} />
}

const input = (name: string) => screen.getByLabelText(`${name} (vi)`, { selector: 'input, textarea' })

describe('a form of a collection that no code knows', () => {
  it('has an input for every field, with its hint, and no doubts about sources', async () => {
    await draw(form(null))
    for (const { name } of boats.fields)
      expect(screen.getAllByLabelText(`${name} (vi)`).length, name).toBeGreaterThan(0)
    expect(screen.queryByText('chưa có văn bản gốc')).toBeNull()
    expect(screen.getByPlaceholderText('nn/tt/nnnn gg:pp')).toBeDefined()
  })

  it('opens with the first input to fill in under the keyboard, and saves by Ctrl+Enter, not by Enter', async () => {
    const create = vi.fn(() => Promise.resolve(boat()))
    await draw(form(null), { api: fakeApi({ create }) })
    const user = userEvent.setup()
    expect(document.activeElement).toBe(input('Ten'))
    await user.keyboard('Sao Mai{Enter}')
    expect(create).not.toHaveBeenCalled()
    await user.keyboard('{Control>}{Enter}{/Control}')
    await waitFor(() => expect(onSaved).toHaveBeenCalled())
    expect(create).toHaveBeenCalledWith('boats', { Ten: 'Sao Mai' }, expect.any(String))
  })

  it('sends nothing while a field is wrong, says so beside it, and puts the focus on the first such field', async () => {
    const create = vi.fn(() => Promise.resolve(boat()))
    await draw(form(null), { api: fakeApi({ create }) })
    const user = userEvent.setup()
    await user.type(input('NgayDen'), '31/04/2026{Control>}{Enter}{/Control}')
    const alert = screen.getByRole('alert')
    expect(within(alert).getByText(/Ten \(vi\)/)).toBeDefined()
    expect(input('NgayDen').getAttribute('aria-invalid')).toBe('true')
    expect(document.activeElement).toBe(input('Ten'))
    await user.click(within(alert).getByText('NgayDen (vi)'))
    expect(document.activeElement).toBe(input('NgayDen'))
    expect(create).not.toHaveBeenCalled()
  })

  it('takes any text where no official list is known', async () => {
    const create = vi.fn(() => Promise.resolve(boat()))
    await draw(form(null), { api: fakeApi({ create }) })
    const user = userEvent.setup()
    await user.type(input('Ten'), 'A')
    await user.type(input('Hang'), 'muối')
    await user.keyboard('{Control>}{Enter}{/Control}')
    await waitFor(() => expect(create).toHaveBeenCalledWith('boats', { Ten: 'A', Hang: 'muối' }, expect.any(String)))
  })
})

describe('the form of a new record', () => {
  const collection = { ...boats, asks: ['GhiChu'] }
  const short = (initial = {}) => <RecordForm {...{ schema, collection, initial, onSaved, onCancel }} record={null} />
  const names = () => screen.getAllByRole('textbox').map((box) => box.getAttribute('name'))

  it('asks first for what the pack names, what is required and what is already filled in', async () => {
    await draw(short({ SoNguoi: 3 }))
    expect(names()).toEqual(['GhiChu', 'Ten', 'SoNguoi'])
    expect(document.activeElement).toBe(input('GhiChu'))
    await userEvent.click(screen.getByRole('button', { name: /^Thêm \d+ ô khác$/ }))
    expect(names()).toContain('So')
    expect(document.activeElement).toBe(input('So'))
  })

  it('shows a rare field that the node complains of', async () => {
    const details = [{ location: 'values.SoNguoi', message: 'Cần ghi số người.' }]
    const create = () => Promise.reject(new Problem('invalid', 422, 'Chưa lưu được.', details))
    await draw(short(), { api: fakeApi({ create }) })
    await userEvent.type(input('Ten'), 'A{Control>}{Enter}{/Control}')
    await waitFor(() => expect(names()).toEqual(['GhiChu', 'Ten', 'SoNguoi']))
    expect(input('SoNguoi').getAttribute('aria-invalid')).toBe('true')
  })
})

describe('the question before typing is thrown away', () => {
  beforeEach(() => void onCancel.mockReset())

  it('is not called up by the key that has just closed a dialog', async () => {
    await draw(form(null))
    const dialog = document.body.appendChild(document.createElement('div'))
    dialog.setAttribute('role', 'dialog')
    dialog.setAttribute('aria-modal', 'true')
    // As in a browser: the dialog is gone before the form's own listener is asked.
    window.addEventListener('keydown', () => dialog.remove(), { capture: true, once: true })
    await userEvent.keyboard('{Escape}')
    expect(onCancel).not.toHaveBeenCalled()
    await userEvent.keyboard('{Escape}')
    expect(onCancel).toHaveBeenCalledOnce()
  })

  it('is closed by the key that called it up, back in the field that was typed in', async () => {
    onCancel.mockImplementation(() => navigate('/kpi'))
    await draw(form(null))
    const user = userEvent.setup()
    await user.type(input('GhiChu'), 'dở dang')
    await user.keyboard('{Escape}')
    const stay = await screen.findByRole('button', { name: 'Ở lại' })
    await waitFor(() => expect(document.activeElement).toBe(stay))
    await user.keyboard('{Escape}')
    await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
    expect(document.activeElement).toBe(input('GhiChu'))
    await user.keyboard(' thêm')
    expect(input('GhiChu')).toHaveProperty('value', 'dở dang thêm')
  })
})

describe('an edit', () => {
  it('sends the version it was opened on and only what was changed, whatever came since', async () => {
    const change = vi.fn(() => Promise.resolve(boat()))
    const { rerender } = await draw(form(boat()), { api: fakeApi({ change }) })
    const user = userEvent.setup()
    await user.clear(input('Ten'))
    await user.type(input('Ten'), 'Sao Hôm')
    rerender(form(boat({ GhiChu: 'đổi ở nơi khác' }, { version: 'v2' })))
    expect(screen.getByText(/vừa đổi ở nơi khác/)).toBeDefined()
    expect(input('GhiChu')).toHaveProperty('value', '')
    await user.keyboard('{Control>}{Enter}{/Control}')
    await waitFor(() =>
      expect(change).toHaveBeenCalledWith('boats', 'b1', { version: 'v1', values: { Ten: 'Sao Hôm' } }),
    )
  })

  it('no longer says that it can be saved once the node has refused it', async () => {
    const change = vi.fn(() => Promise.reject(new Problem('conflict', 409, 'Trang này nay trỏ tới hồ sơ khác.', [])))
    const { rerender } = await draw(form(boat()), { api: fakeApi({ change }) })
    const user = userEvent.setup()
    await user.type(input('Ten'), '!')
    rerender(form(boat({}, { version: 'v2' })))
    expect(screen.getByText(/vẫn lưu được/)).toBeDefined()
    await user.keyboard('{Control>}{Enter}{/Control}')
    await screen.findByText(/trỏ tới hồ sơ khác/)
    expect(screen.queryByText(/vẫn lưu được/)).toBeNull()
  })

  it('still says that a colleague has changed it after a save that can be tried again', async () => {
    const change = vi.fn(() => Promise.reject(new Problem('unavailable', 503, 'Máy đang bận.', [])))
    const { rerender } = await draw(form(boat()), { api: fakeApi({ change }) })
    const user = userEvent.setup()
    await user.type(input('Ten'), '!')
    rerender(form(boat({}, { version: 'v2' })))
    await user.keyboard('{Control>}{Enter}{/Control}')
    await screen.findByText(/Máy đang bận/)
    expect(screen.getByText(/vẫn lưu được/)).toBeDefined()
  })

  it('leaves the status to its own panel', async () => {
    await draw(form(boat()))
    expect(screen.queryByLabelText('TinhTrang (vi)')).toBeNull()
  })

  it('keeps what was typed when the node refuses, with its words beside the field', async () => {
    const change = vi.fn(() =>
      Promise.reject(
        new Problem('invalid', 422, 'Chưa lưu được: có trường cần sửa.', [
          { location: 'values.Ten', message: 'Tên này đã có.' },
        ]),
      ),
    )
    await draw(form(boat()), { api: fakeApi({ change }) })
    const user = userEvent.setup()
    await user.type(input('Ten'), ' 2{Control>}{Enter}{/Control}')
    await screen.findByText('Chưa lưu được: có trường cần sửa.')
    expect(screen.getAllByText(/Tên này đã có/).length).toBe(2)
    expect(input('Ten')).toHaveProperty('value', 'Sao Mai 2')
    expect(screen.getByRole('link', { name: 'Ten (vi)' })).toBeDefined()
  })

  it('says what to do when the node does not answer', async () => {
    const change = vi.fn(() => Promise.reject(new TypeError('fetch failed')))
    await draw(form(boat()), { api: fakeApi({ change }), language: 'en' })
    const user = userEvent.setup()
    await user.type(screen.getByRole('textbox', { name: 'Ten (en)' }), '2{Control>}{Enter}{/Control}')
    expect(await screen.findByText(/does not answer/)).toBeDefined()
  })

  it('does not save nothing', async () => {
    const change = vi.fn(() => Promise.resolve(boat()))
    await draw(form(boat()), { api: fakeApi({ change }) })
    await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
    expect(screen.getByText('Chưa có gì thay đổi để lưu.')).toBeDefined()
    expect(change).not.toHaveBeenCalled()
  })
})
