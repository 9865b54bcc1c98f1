// The part of the overview that opens on request. It is always printed.
import { Button } from '@mantine/core'
import { useState, type ReactNode } from 'react'
import { useWords } from '../../base/i18n'
import css from './kpi.module.css'
import { overviewTexts } from './texts'

/** The tab remembers the choice, so that going back from a figure returns to the list that it was opened from. */
const storageKey = 'vungxa.overview.open'

export function Folded({ count, children }: { count: number; children: ReactNode }) {
  const { t } = useWords(overviewTexts)
  const [open, setOpen] = useState(() => sessionStorage.getItem(storageKey) === 'true')
  const toggle = () => {
    sessionStorage.setItem(storageKey, String(!open))
    setOpen(!open)
  }
  return (
    <>
      <div className={css.tools}>
        <Button variant="default" aria-expanded={open} onClick={toggle}>
          {open ? t('figures.fold') : t('figures.unfold', { n: count })}
        </Button>
      </div>
      <div className={css.stack} data-folded={!open || undefined}>
        {children}
      </div>
    </>
  )
}
