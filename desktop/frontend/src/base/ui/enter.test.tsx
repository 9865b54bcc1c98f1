import { Select, TagsInput, TextInput } from '@mantine/core'
import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { draw } from '../../testkit/render'
import { Form } from './Form'

it.each([
  ['Bản', 'empty'],
  ['xyz', 'hamlet'],
])('goes from the choice "%s" to the field "%s"', async (typed, expected) => {
  await draw(
    <Form onSubmit={vi.fn()} enterSubmits={false}>
      <Select id="hamlet" data={['Bản Mới']} searchable selectFirstOptionOnChange nothingFoundMessage="None" />
      <input defaultValue="known" />
      <input tabIndex={-1} />
      <input disabled />
      <TagsInput defaultValue={['known']} />
      <input id="empty" />
    </Form>,
  )
  await userEvent.type(document.getElementById('hamlet') as HTMLElement, `${typed}{Enter}`)
  expect(document.activeElement?.id).toBe(expected)
})

it('sends a short form only after its last required field', async () => {
  const onSubmit = vi.fn()
  await draw(
    <Form onSubmit={onSubmit}>
      <input aria-label="Tên" />
      <TextInput label="Thôn" withAsterisk />
      <TextInput label="Ghi chú" />
    </Form>,
  )
  await userEvent.type(screen.getByLabelText('Tên'), 'Mai{Enter}')
  expect(document.activeElement).toBe(screen.getByLabelText(/^Thôn/))
  expect(onSubmit).not.toHaveBeenCalled()
  await userEvent.keyboard('Nà Mẫu{Enter}')
  expect(onSubmit).toHaveBeenCalledOnce()
})

it('stops on the button of a long form', async () => {
  const onSubmit = vi.fn()
  await draw(
    <Form onSubmit={onSubmit} enterSubmits={false}>
      <input aria-label="Tên" />
    </Form>,
  )
  await userEvent.type(screen.getByLabelText('Tên'), 'Mai{Enter}')
  expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Lưu' }))
  expect(onSubmit).not.toHaveBeenCalled()
})

it('stays in an input that takes several items', async () => {
  await draw(
    <Form onSubmit={vi.fn()} enterSubmits={false}>
      <TagsInput id="names" />
      <input />
    </Form>,
  )
  await userEvent.type(document.getElementById('names') as HTMLElement, 'Mai{Enter}')
  expect(document.activeElement?.id).toBe('names')
})
