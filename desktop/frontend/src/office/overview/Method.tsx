// Where explanations wait: a page's one link to how it counts and what it lacks, and the mark on a single figure.
import { Popover } from '@mantine/core'
import { createContext, useContext, useState, type ReactNode } from 'react'
import { useWords } from '../../base/i18n'
import { Dialog } from '../../base/ui/Dialog'
import css from './kpi.module.css'
import { overviewTexts } from './texts'

const OnPaper = createContext(false)

/** Its children are `Topic`s, and are always printed. Never give it news that needs action, such as casualties. */
export function Method({ marked = false, children }: { marked?: boolean; children: ReactNode }) {
  const { t } = useWords(overviewTexts)
  const [opened, setOpened] = useState(false)
  return (
    <>
      <button type="button" className={css.method} data-caveats={marked} onClick={() => setOpened(true)}>
        {marked && <i className={css.mark} />} {t(marked ? 'figures.whyAndLacks' : 'figures.why')}
      </button>
      <Dialog size={720} opened={opened} onClose={() => setOpened(false)} title={t('figures.why')}>
        <div>{children}</div>
      </Dialog>
      {!opened && (
        <div className={css.onPaper}>
          <OnPaper value>{children}</OnPaper>
        </div>
      )}
    </>
  )
}

type TopicProps = {
  title: string
  /** It stands at the end of the title's line. */
  value?: string | undefined
  open?: boolean
  /** What has to be read from the node. It is drawn only once the topic is unfolded, and isn't printed. */
  more?: ReactNode
  children?: ReactNode
}

/** One subject of a `Method`, folded to a line unless it is what she came for. */
export function Topic({ title, value, open = false, more, children }: TopicProps) {
  const [isOpen, setOpen] = useState(open)
  if (useContext(OnPaper))
    return (
      Boolean(children) && (
        <>
          <h3>{title}</h3>
          {children}
        </>
      )
    )
  return (
    <details className={css.topic} open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        {title} <span>{value}</span>
      </summary>
      <div className={css.stack}>
        {children}
        {isOpen && more}
      </div>
    </details>
  )
}

/** Draws each text that isn't empty as a paragraph. */
export function Paragraphs({ texts }: { texts: (string | false | undefined)[] }) {
  return texts.filter(Boolean).map((text, i) => <p key={i}>{text}</p>)
}

/**
 * Marks a figure as incomplete, outdated or unknown, and opens the reasons. It draws nothing without any. Reasons that
 * tell of no such lack stand behind `words` instead.
 */
export function Mark({ reasons, words }: { reasons: (string | false | undefined)[]; words?: string }) {
  const { t } = useWords(overviewTexts)
  const [opened, setOpened] = useState(false)
  if (!reasons.some(Boolean)) return null
  return (
    <Popover opened={opened} onChange={setOpened} width={320} shadow="md" withArrow trapFocus returnFocus>
      <Popover.Target>
        <button
          type="button"
          className={words ? css.method : css.markButton}
          aria-label={words ?? t('figures.mark')}
          title={words ?? t('figures.mark')}
          onClick={() => setOpened(!opened)}
        >
          {words ?? <i className={css.mark} />}
        </button>
      </Popover.Target>
      <Popover.Dropdown className={css.stack}>
        <Paragraphs texts={reasons} />
      </Popover.Dropdown>
    </Popover>
  )
}
