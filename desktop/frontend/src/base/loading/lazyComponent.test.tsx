import { screen } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { draw } from '../../testkit/render'
import { lazyComponent } from '.'

const part = { Greeting: ({ name }: { name: string }) => <h1>Chào {name}</h1>, Plain: () => <h1>Chào</h1>, count: 1 }

test('a component is loaded when it is first drawn, and is drawn at once from then on', async () => {
  const importer = vi.fn(() => Promise.resolve(part))
  const Greeting = lazyComponent(importer, 'Greeting')
  expect(importer).not.toHaveBeenCalled()
  const { rerender } = await draw(<Greeting name="Hòa" />)
  await screen.findByText('Chào Hòa')
  rerender(<Greeting key="another" name="Lan" />)
  expect(screen.getByRole('heading').textContent).toBe('Chào Lan')
  expect(importer).toHaveBeenCalledTimes(1)
})

test('a component that failed to load is asked for again when it is next drawn', async () => {
  const importer = vi.fn(() => Promise.resolve(part)).mockRejectedValueOnce(new Error('broken'))
  const Plain = lazyComponent(importer, 'Plain')
  const { rerender } = await draw(<Plain />)
  await screen.findByRole('alert')
  rerender(<Plain key="another" />)
  expect((await screen.findByRole('heading')).textContent).toBe('Chào')
})
