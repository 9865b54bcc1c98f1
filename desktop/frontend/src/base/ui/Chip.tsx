// A few words on a coloured ground: a deadline, a reason, progress.
import type { ReactNode } from 'react'
import type { LinkProgress } from '../api/types'
import { useWords } from '../i18n'
import css from './chip.module.css'

export function Chip({ tone, children }: { tone: 'plain' | 'ok' | 'wait' | 'bad' | 'urgent'; children: ReactNode }) {
  return (
    <span className={css.chip} data-tone={tone}>
      {children}
    </span>
  )
}

export function ProgressChip({ progress }: { progress: LinkProgress | undefined }) {
  const { t } = useWords()
  return progress && <Chip tone="plain">{t('links.progress', progress)}</Chip>
}
