// Tells a head on her first page that sheets wait, and an officer that hers was changed.
import { Note } from '../../base/ui/Note'
import { Link } from '../../base/ui/router'
import { useChangedSheets, useWaitingSheets } from './waiting'

export function SheetNotices() {
  const rows = [...useWaitingSheets(), ...useChangedSheets()]
  if (rows.length === 0) return null
  return (
    <Note tone="wait">
      {rows.map(({ to, text }) => (
        <p key={text}>
          <Link to={to}>{text}</Link>
        </p>
      ))}
    </Note>
  )
}
