// A page of the settings: the shared frame, with the way back to their index.
import type { ReactNode } from 'react'
import { paths } from './router'
import { useWords } from '../i18n'
import { Page } from './Page'

type Props = { title: string; hint?: string; action?: ReactNode; narrow?: boolean; children: ReactNode }

export function Part({ title, hint, action, narrow = false, children }: Props) {
  const { t } = useWords()
  const back = { to: paths.settings, label: t('settings.title') }
  return (
    <Page title={title} lead={hint} actions={action} back={back} width={narrow ? 'narrow' : 'normal'}>
      {children}
    </Page>
  )
}
