// The dialog around a text's details. It asks before Escape, its cross or another page discards a correction.
import { createContext, useContext, useEffect, useState, type ReactNode } from 'react'
import { Dialog } from '../../base/ui/Dialog'
import { LeaveDialog } from '../../base/ui/LeaveDialog'
import { useLeaveGuard } from '../../base/ui/router'

const SetDirty = createContext<((dirty: boolean) => void) | null>(null)

export function FactsDialog({ title, onClose, children }: { title: string; onClose: () => void; children: ReactNode }) {
  const [dirty, setDirty] = useState(false)
  const guard = useLeaveGuard(dirty)
  return (
    <Dialog
      title={title}
      size="xl"
      closeOnClickOutside={false}
      closeOnEscape={!guard.asking}
      onClose={() => (dirty ? guard.ask(onClose) : onClose())}
    >
      <SetDirty value={setDirty}>{children}</SetDirty>
      {guard.asking && <LeaveDialog guard={guard} />}
    </Dialog>
  )
}

/** Tells the dialog whether its form differs from how it began. */
export function useGuarded(typed: string) {
  const setDirty = useContext(SetDirty)
  const [first] = useState(typed)
  const dirty = typed !== first
  useEffect(() => {
    setDirty?.(dirty)
    return () => setDirty?.(false)
  }, [dirty, setDirty])
}
