// The node's time, carried on between its answers. The browser's own clock only measures what passed.
import { useEffect, useState } from 'react'
import { useNode } from './queries'

const stepMs = 20_000
/** How old the node's answer may be when a page opens. Beyond that, a leap of the browser's clock isn't followed. */
const staleMs = 60_000

/** Unix milliseconds by the node's clock, renewed every few seconds; null before its first answer. */
export function useNow(): number | null {
  const node = useNode()
  const { dataUpdatedAt } = node
  const [passedMs, setPassedMs] = useState(() =>
    node.data === undefined ? 0 : Math.min(Math.max(0, Date.now() - dataUpdatedAt), staleMs),
  )
  useEffect(() => {
    const passed = () => Math.min(Math.max(0, Date.now() - dataUpdatedAt), performance.now() - since + staleMs)
    const since = performance.now()
    const timer = setInterval(() => setPassedMs(passed()), stepMs)
    return () => {
      clearInterval(timer)
      setPassedMs(0)
    }
  }, [dataUpdatedAt])
  return node.data === undefined ? null : node.data.now_ms + passedMs
}
