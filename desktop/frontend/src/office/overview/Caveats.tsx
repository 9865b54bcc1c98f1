// What limits some figures, behind one short mark. It is always printed.
import { useState, type ReactNode } from 'react'
import { useWords } from '../../base/i18n'
import css from './kpi.module.css'
import { overviewTexts } from './texts'

/** Empty and false items are left out. Never pass news that needs action, such as casualties. */
export function Caveats({ items }: { items: ReactNode[] }) {
  const { t } = useWords(overviewTexts)
  const [open, setOpen] = useState(false)
  const n = items.filter(Boolean).length
  if (n === 0) return null
  return (
    <>
      <button type="button" className={css.link} aria-expanded={open} data-caveats onClick={() => setOpen(!open)}>
        <i className={css.mark} /> {t('figures.caveats', { n })}
      </button>
      <span className={css.caveats}>{items.map((item, i) => Boolean(item) && <span key={i}>{item} </span>)}</span>
    </>
  )
}
