// The USB drives that are plugged in.
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import { usbDriveCalls } from './calls'

/** What is plugged in is looked for while the page is open. */
const plugMs = 3_000

export function useSticks(enabled = true) {
  const api = useApi(usbDriveCalls)
  return useQuery({ queryKey: ['sticks'], queryFn: api.sticks, refetchInterval: plugMs, enabled })
}

export function useStick(path: string, enabled = true) {
  const api = useApi(usbDriveCalls)
  return useQuery({
    queryKey: ['sticks', 'one', path],
    queryFn: () => api.stick(path),
    enabled,
    placeholderData: keepPreviousData,
  })
}
