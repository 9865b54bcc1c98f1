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

export function ProgressChip({ progress, inRow = false }: { progress: LinkProgress | undefined; inRow?: boolean }) {
  const { t } = useWords()
  // In a list's row, "done" would seem to be about the record itself.
  return progress && <Chip tone="plain">{t(inRow ? 'links.partsDone' : 'links.progress', progress)}</Chip>
}
