// The dialog around a text's details. It asks before Escape, a button or another page discards a correction.
import { createContext, useContext, useEffect, useState, type ReactNode } from 'react'
import { Dialog } from '../../base/ui/Dialog'
import { LeaveDialog } from '../../base/ui/LeaveDialog'
import { useLeaveGuard } from '../../base/ui/router'

type Guard = { setDirty: (dirty: boolean) => void; leave: (go: () => void) => void }

const Guarded = createContext<Guard | null>(null)

export function FactsDialog({ title, onClose, children }: { title: string; onClose: () => void; children: ReactNode }) {
  const [dirty, setDirty] = useState(false)
  const guard = useLeaveGuard(dirty)
  const leave = (go: () => void) => (dirty ? guard.ask(go) : go())
  return (
    <Dialog
      title={title}
      size="xl"
      closeOnClickOutside={false}
      closeOnEscape={!guard.asking}
      onClose={() => leave(onClose)}
    >
      <Guarded value={{ setDirty, leave }}>{children}</Guarded>
      {guard.asking && <LeaveDialog guard={guard} />}
    </Dialog>
  )
}

/** Tells the dialog whether its form differs from how it began. Returns a function that asks before leaving. */
export function useGuarded(typed: string) {
  const { setDirty, leave } = useContext(Guarded) ?? {}
  const [first] = useState(typed)
  const dirty = typed !== first
  useEffect(() => {
    setDirty?.(dirty)
    return () => setDirty?.(false)
  }, [dirty, setDirty])
  return leave ?? ((go: () => void) => go())
}
