// Puts a page into an administrator's session.
import type { ReactNode } from 'react'
import { SessionProvider } from '../base/ui/session'

export function signedInAs(page: ReactNode, secret = 'secret') {
  const session = { secret, officer: { id: 'hoa', name: 'Nông Thị Hoa' }, passwordSet: true, byCode: false }
  const ignore = () => undefined
  return (
    <SessionProvider value={{ session, signOut: ignore, lock: ignore, askPassword: ignore }}>{page}</SessionProvider>
  )
}
