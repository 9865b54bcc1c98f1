import { useQuery } from '@tanstack/react-query'
import { act, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { useState } from 'react'
import { expect, it } from 'vitest'
import { draw } from '../../testkit/render'
import { useWrite } from '../api/queries'
import { useFirstAnswers, useOwnDoing } from '../api/settled'
import { Table } from './Table'

function List({ names, listed = 'all' }: { names: string[]; listed?: string }) {
  const [signed] = useState(() => new Set<string>())
  const read = useQuery({ queryKey: ['records'], queryFn: () => Promise.resolve([...signed]) })
  const sign = useWrite(['records'], (name: string) => Promise.resolve(signed.add(name)))
  return (
    <div data-own={useOwnDoing(listed)}>
      <Table
        label="Việc"
        steady={listed}
        rows={names.filter((name) => read.data?.includes(name) !== true)}
        rowKey={(name) => name}
        onOpen={(name) => sign.mutate(name)}
        columns={[{ id: 'name', header: 'Tên', value: (name) => name }]}
      />
    </div>
  )
}

const gap = 'Dòng này vừa có thay đổi nên không còn trong danh sách.'
const rows = () => Array.from(document.querySelectorAll('tbody tr'), (row) => row.textContent)

async function drawWithFocus() {
  const drawn = await draw(<List names={['An', 'Bình', 'Cúc']} />)
  await waitFor(() => expect(document.querySelector('[data-own="false"]')).not.toBeNull())
  act(() => screen.getByRole('button', { name: 'Bình' }).focus())
  return drawn
}

it('keeps the rows down to the focus in their places, until the focus leaves', async () => {
  const { rerender } = await drawWithFocus()
  rerender(<List names={['Mới', 'Bình', 'Đào']} />)
  expect(rows()).toEqual([gap, 'Bình', 'Mới', 'Đào'])
  act(() => screen.getByRole('button', { name: 'Bình' }).blur())
  await waitFor(() => expect(rows()).toEqual(['Mới', 'Bình', 'Đào']))
})

it('gives the focus of a row that has left to its gap, where Enter does nothing', async () => {
  const { rerender } = await drawWithFocus()
  rerender(<List names={['An', 'Cúc']} />)
  expect(document.activeElement?.textContent).toBe(gap)
  await userEvent.keyboard('{Enter}')
  expect(rows()).toEqual(['An', gap, 'Cúc'])
  await userEvent.keyboard('{ArrowDown}')
  expect(document.activeElement?.textContent).toBe('Cúc')
})

it('leaves no gap when she asks for another list', async () => {
  const { rerender } = await drawWithFocus()
  rerender(<List names={['Cúc']} listed="mine" />)
  expect(rows()).toEqual(['Cúc'])
})

it('leaves no gap after her own step', async () => {
  await drawWithFocus()
  await userEvent.keyboard('{Enter}')
  await waitFor(() => expect(rows()).toEqual(['An', 'Cúc']))
})

it('draws nothing until a read that its parent starts in the same drawing is answered', async () => {
  let answer: ((text: string) => void) | undefined
  const drawn = new Set<string | undefined>()
  function Rows({ above }: { above: string | undefined }) {
    const isRead = useFirstAnswers()
    if (isRead) drawn.add(above)
    return isRead && 'rows'
  }
  function Queue() {
    const { data } = useQuery({ queryKey: ['above'], queryFn: () => new Promise<string>((done) => (answer = done)) })
    return <Rows above={data} />
  }
  function Page() {
    const [open, setOpen] = useState(false)
    return open ? <Queue /> : <button onClick={() => setOpen(true)}>open</button>
  }
  await draw(<Page />)
  await userEvent.click(screen.getByText('open'))
  await waitFor(() => expect(answer).toBeDefined())
  act(() => answer?.('reminders'))
  await screen.findByText('rows')
  expect([...drawn]).toEqual(['reminders'])
})

it('draws nothing until an answer that leads to another read has been followed', async () => {
  const answers = new Map<string, (text: string) => void>()
  const ask = (name: string) => () => new Promise<string>((resolve) => answers.set(name, resolve))
  function Page() {
    const first = useQuery({ queryKey: ['first'], queryFn: ask('first') })
    const second = useQuery({ queryKey: ['second'], queryFn: ask('second'), enabled: first.isSuccess })
    const isRead = useFirstAnswers()
    if (isRead) drawn.add(second.data)
    return isRead && 'rows'
  }
  const drawn = new Set<string | undefined>()
  await draw(<Page />)
  for (const name of ['first', 'second']) {
    await waitFor(() => expect(answers.has(name)).toBe(true))
    act(() => answers.get(name)?.(name))
  }
  await screen.findByText('rows')
  expect([...drawn]).toEqual(['second'])
})
