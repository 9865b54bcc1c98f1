// A page of the settings: it stands beside their menu.
import type { ReactNode } from 'react'
import { Page } from './Page'

type Props = { title: string; hint?: string; action?: ReactNode; narrow?: boolean; children: ReactNode }

export function Part({ title, hint, action, narrow = false, children }: Props) {
  return (
    <Page title={title} lead={hint} actions={action} width={narrow ? 'narrow' : 'normal'}>
      {children}
    </Page>
  )
}
