// The frame of the pages that come before a session: signing in, and the first start.
import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import type { Api } from '../../base/api/client'
import { shortcutsOff } from '../../base/ui/shortcuts'
import { Heading } from '../../base/ui/Heading'
import { LanguageSwitch } from '../../base/ui/LanguageSwitch'
import css from './signin.module.css'

/** The props of these pages' submit buttons. */
export const wideButton = { size: 'sm', fullWidth: true }

type Props = { title: string; tabTitle?: string; wide?: boolean; children: ReactNode }

export function Entrance({ title, tabTitle = title, wide = false, children }: Props) {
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
      </main>
    </div>
  )
}

/** The names of this office and machine, which can be read without a session. */
export function useWhose(api: Api): string | undefined {
  return useQuery({ queryKey: ['whose'], queryFn: api.whose, staleTime: Infinity }).data
}
