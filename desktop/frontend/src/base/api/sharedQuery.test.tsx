import { QueryClientProvider } from '@tanstack/react-query'
import { act, renderHook, waitFor } from '@testing-library/react'
import type { ReactNode } from 'react'
import { expect, it, vi } from 'vitest'
import { createQueryClient } from './queries'
import { useSharedQuery } from './sharedQuery'

function readers() {
  const client = createQueryClient()
  const options = { queryKey: ['officer'], queryFn: vi.fn(() => Promise.resolve('Hòa')) }
  const wrapper = ({ children }: { children: ReactNode }) => (
    <QueryClientProvider client={client}>{children}</QueryClientProvider>
  )
  const drawn: (string | undefined)[] = []
  const read = () => renderHook(() => drawn[drawn.push(useSharedQuery(options).data) - 1], { wrapper })
  return { client, options, read, drawn }
}

it('has one observer for all readers, which all follow the query', async () => {
  const { client, options, read } = readers()
  const all = [read(), read(), read()]
  await waitFor(() => expect(all.map(({ result }) => result.current)).toEqual(['Hòa', 'Hòa', 'Hòa']))
  expect(client.getQueryCache().find(options)?.getObserversCount()).toBe(1)
  all.shift()?.unmount()
  options.queryFn.mockResolvedValue('Lan')
  await act(() => client.invalidateQueries())
  await waitFor(() => expect(all.map(({ result }) => result.current)).toEqual(['Lan', 'Lan']))
  expect(options.queryFn).toHaveBeenCalledTimes(2)
})

it('never draws what was replaced or cleared while nobody read it', async () => {
  const { client, options, read, drawn } = readers()
  const first = read()
  await waitFor(() => expect(first.result.current).toBe('Hòa'))
  first.unmount()
  drawn.length = 0
  client.setQueryData(options.queryKey, 'Lan')
  read().unmount()
  expect(new Set(drawn.splice(0))).toEqual(new Set(['Lan']))
  client.clear()
  read().unmount()
  expect(new Set(drawn)).toEqual(new Set([undefined]))
})
