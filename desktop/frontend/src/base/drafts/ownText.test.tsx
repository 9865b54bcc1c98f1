import { act, fireEvent, screen, waitFor } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { Form } from '../ui/Form'
import { TextField } from '../ui/TextField'
import { sendUnsentTyping } from './leaving'
import { useKeptText } from './useKeptDraft'

function Note({ save }: { save: (text: string) => void }) {
  const [text, setText, draft] = useKeptText({ name: 'note', title: 'Note' })
  return (
    <Form onSubmit={() => save(text)} onCancel={() => undefined} draft={draft}>
      <TextField label="Name" typed={text} onType={setText} />
      {draft.ready && <output>{text}</output>}
    </Form>
  )
}

/** `type` lets no time pass between its keys. */
async function open() {
  const save = vi.fn()
  const api = fakeApi({ drafts: () => Promise.resolve([]), keepForm: vi.fn().mockResolvedValue(undefined) })
  const { unmount } = await draw(<Note save={save} />, { api })
  const inForm = await screen.findByText('', { selector: 'output' })
  const field = screen.getByLabelText<HTMLInputElement>('Name')
  const type = () => {
    for (const key of 'Hoa') {
      fireEvent.keyDown(field, { key })
      fireEvent.change(field, { target: { value: field.value + key } })
      fireEvent.keyUp(field, { key })
    }
  }
  return { api, save, unmount, inForm, field, type }
}

it('shows each letter in the field at once, and in the rest of the form after a pause', async () => {
  const { inForm, field, type } = await open()
  type()
  expect([field.value, inForm.textContent]).toEqual(['Hoa', ''])
  await waitFor(() => expect([field.value, inForm.textContent]).toEqual(['Hoa', 'Hoa']))
})

it('saves every letter at Ctrl+Enter', async () => {
  const { save, field, type } = await open()
  type()
  fireEvent.keyDown(field, { key: 'Enter', ctrlKey: true })
  expect(save).toHaveBeenCalledWith('Hoa')
})

it('saves every letter at a click, also one that a screen reader makes without a pointer', async () => {
  const { save, type } = await open()
  type()
  fireEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  expect(save).toHaveBeenCalledWith('Hoa')
})

it.each(['locked', 'closed'])('keeps every letter in the draft of a form that is %s at once', async (how) => {
  const { api, unmount, type } = await open()
  type()
  await act(() => Promise.resolve(how === 'locked' ? sendUnsentTyping() : unmount()))
  expect(api.keepForm).toHaveBeenCalledWith(expect.objectContaining({ form: { text: 'Hoa' } }))
})

it('gives way to what the form sets, and shows pasted text everywhere at once', async () => {
  const { inForm, field, type } = await open()
  type()
  fireEvent.click(screen.getByRole('button', { name: 'Hủy' }))
  expect(field.value).toBe('')
  fireEvent.change(field, { target: { value: 'Mai' } })
  expect([field.value, inForm.textContent]).toEqual(['Mai', 'Mai'])
})
