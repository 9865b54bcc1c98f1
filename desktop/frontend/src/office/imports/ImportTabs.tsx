// The body of every import: four counts that are tabs, with the questions first.
import { useEffect, useRef, useState, type ReactNode } from 'react'
import { showCount } from '../../base/format/number'
import { useWords } from '../../base/i18n'
import css from './page.module.css'
import { importsTexts } from './texts'

const names = ['questions', 'added', 'changed', 'same'] as const
type Name = (typeof names)[number]

export type ImportTab = {
  /** Undefined while it isn't known yet. */
  count: number | undefined
  /** How many rows it lists, if that is more than it counts. */
  rows?: number
  label?: string
  note?: string | false
  content: ReactNode
}

/** A file that replaces the earlier one as a whole has nothing to be compared with, and so only the first two. */
type TabsProps = Partial<Record<Name, ImportTab>> & { questions: ImportTab; added: ImportTab; notes?: ReactNode }

/**
 * The first tab that has anything is open, until she chooses one or begins to work in it. `notes` concern the whole
 * file. They follow the questions, and precede the other tabs' rows, which may be many.
 */
export function ImportTabs({ notes, ...tabs }: TabsProps) {
  const { t, language } = useWords(importsTexts)
  const [chosen, setChosen] = useState<Name>()
  const given = names.flatMap((name) => (tabs[name] ? { ...tabs[name], name } : []))
  const open = chosen ?? given.find(({ count, rows }) => (rows ?? count ?? 1) > 0)?.name ?? 'questions'
  const frame = useRef<HTMLDivElement>(null)
  const left = tabs.questions.count
  // An answered question takes its buttons with it, so the keyboard goes on with the next one.
  useEffect(() => {
    if (chosen !== 'questions' || document.activeElement !== document.body) return
    const find = (selector: string) => frame.current?.querySelector<HTMLElement>(selector)
    const next = find('tbody button') ?? find('[aria-pressed="true"]')
    next?.focus({ preventScroll: true })
  }, [left, chosen])
  return (
    <div ref={frame} className={css.tabs}>
      <div role="group" aria-label={t('importing.counts')}>
        {given.map(({ name, count, label = t(`importing.${name}`), note }) => {
          return (
            <button
              key={name}
              type="button"
              aria-pressed={name === open}
              data-tab={name}
              data-count={count}
              onClick={() => setChosen(name)}
            >
              <span>{label}</span> <b>{count === undefined ? '…' : showCount(count, language)}</b> <small>{note}</small>
            </button>
          )
        })}
      </div>
      <div className={css.notes} data-last={open === 'questions'}>
        {notes}
      </div>
      <div className={css.content} onFocus={() => setChosen(open)}>
        {tabs[open]?.content}
      </div>
    </div>
  )
}

type ReadingProps = {
  known: boolean
  /** The columns that aren't imported. They are named even while the others are out of sight. */
  unread?: { heading: string }[]
  /** Replace the sentence about those, and the link's words. */
  says?: string
  link?: string
  children: ReactNode
}

/** How a file is read. It is in sight for columns that aren't `known`, and else behind a link. */
export function HowItIsRead({ known, unread = [], says, link, children }: ReadingProps) {
  const { t } = useWords(importsTexts)
  const columns = unread.map(({ heading }) => heading).join(', ')
  const [open, setOpen] = useState<boolean>()
  if (open === undefined && !known) setOpen(true) // It stays open once the doubt is settled.
  return (
    <>
      <p className={css.quiet}>
        {known && `${says ?? t(columns === '' ? 'sheets.allRead' : 'sheets.unread', { columns })} `}
        <button type="button" className={css.link} aria-expanded={open === true} onClick={() => setOpen(!open)}>
          {link ?? t('sheets.howRead')}
        </button>
      </p>
      {open === true && children}
    </>
  )
}

/** Where a file is dropped. */
export function DropZone({ hint, children }: { hint: string; children: ReactNode }) {
  const { t } = useWords(importsTexts)
  return (
    <div className={css.drop}>
      <strong>{t('sheets.drop')}</strong>
      <p>{hint}</p>
      <span className={css.buttons}>{children}</span>
    </div>
  )
}
