// The frame of the pages that come before a session: signing in, and the first start.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState, type ReactNode } from 'react'
import type { Api } from '../../../base/api/client'
import { useWords } from '../../../base/i18n'
import { Manual } from '../../../base/manual/Manual'
import { Dialog } from '../../../base/ui/Dialog'
import { shortcutsOff } from '../../../base/ui/shortcuts'
import { Heading } from '../../../base/ui/Heading'
import { LanguageSwitch } from '../../../base/ui/LanguageSwitch'
import css from './signin.module.css'
import { signInCalls } from './calls'

/** The props of these pages' submit buttons. */
export const wideButton = { size: 'sm', fullWidth: true }

type Props = { title: string; tabTitle?: string; wide?: boolean; topic?: string; children: ReactNode }

export function Entrance({ title, tabTitle = title, wide = false, topic = 'officer/README#sign-in', children }: Props) {
  const { t } = useWords()
  const [help, setHelp] = useState(false)
  return (
    <div className={css.page} {...shortcutsOff}>
      <main className={css.box} data-wide={wide || undefined}>
        <div className={css.brand}>
          <img src="/mark.svg" alt="" width={40} height={40} />
          <Heading document={tabTitle} focus={false}>
            {title}
          </Heading>
          <LanguageSwitch />
        </div>
        {children}
        <Button variant="subtle" onClick={() => setHelp(true)}>
          {t('app.help')}
        </Button>
      </main>
      {/* A locked screen hides all portals. */}
      <Dialog
        withinPortal={false}
        styles={{ inner: { left: 0 } }}
        opened={help}
        onClose={() => setHelp(false)}
        title={t('app.help')}
        size="xl"
      >
        <Manual topic={topic} />
      </Dialog>
    </div>
  )
}

/** The names of this office and machine, which can be read without a session. */
export function useWhose(api: Api): string | undefined {
  return useQuery({ queryKey: ['whose'], queryFn: api.with(signInCalls).whose, staleTime: Infinity }).data
}
