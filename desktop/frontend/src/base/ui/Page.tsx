// The frame of every page, and the sections that stand in it.
import { Button } from '@mantine/core'
import { createContext, useContext, useState, type ComponentProps, type ReactNode } from 'react'
import { createPortal } from 'react-dom'
import { useFirstAnswers } from '../api/settled'
import { Link } from './router'
import { useWords } from '../i18n'
import { Heading } from './Heading'
import { Icon } from './icons'
import css from './page.module.css'
import { ProblemNote } from './ProblemNote'
import { Reading } from './Reading'
import type { DataAttributes } from './Table'

/** What the frame needs of a `useQuery` result. */
type Query<Data> = { data: Data | undefined; error: unknown; refetch: () => unknown }

type Content<Data> =
  | { query: Query<Data>; children: (data: Data) => ReactNode }
  | { query?: undefined; children?: ReactNode }

type PageProps = DataAttributes & {
  title: string
  /** Follows the title in the heading, in a lighter type. */
  subtitle?: string
  /** Chips that follow the title. */
  marks?: ReactNode
  /** A line below the title and the actions. */
  caption?: ReactNode
  /** The browser tab's title, where `title` names a citizen: the browser's history keeps it. */
  tabTitle?: string
  /** One line that says what the page is for, or how things stand. */
  lead?: ReactNode
  /** A `SearchField`, which stands between the title and the actions. */
  search?: ReactNode
  actions?: ReactNode
  back?: { to: string; label: string } | undefined
  /** `narrow` suits a form or a text, and `full` a wide table. */
  width?: 'narrow' | 'normal' | 'full'
  /** False where a field takes the focus instead of the title. */
  focus?: boolean
  className?: string | undefined
}

/** With a `query`, the children are a function of its data, and the page shows loading and errors by itself. */
export function Page<Data>(props: PageProps & Content<Data>) {
  const { title, tabTitle = title, lead, actions, back, width = 'normal', focus = true, className = '' } = props
  const data = Object.fromEntries(Object.entries(props).filter(([name]) => name.startsWith('data-')))
  const [end, setEnd] = useState<HTMLElement | null>(null)
  const isRead = useFirstAnswers()
  return (
    <div className={`${css.page} ${className}`} data-width={width} data-unread={!isRead || undefined} {...data}>
      <div className={css.head} data-search={Boolean(props.search) || undefined}>
        <div className={css.title}>
          {back !== undefined && (
            <div className={css.back}>
              <Link to={back.to}>
                <Icon name="left" /> {back.label}
              </Link>
            </div>
          )}
          <Heading document={tabTitle} focus={focus}>
            {title}
            {Boolean(props.subtitle) && <span className={css.subtitle}> · {props.subtitle}</span>}
          </Heading>
          {props.marks !== undefined && <span className={css.marks}>{props.marks}</span>}
          {Boolean(lead) && <div className={css.lead}>{lead}</div>}
        </div>
        {props.search}
        <div className={css.actions} data-page-actions>
          {actions}
          <div ref={setEnd} className={css.end} />
        </div>
        {props.caption !== undefined && <p className={css.caption}>{props.caption}</p>}
      </div>
      <EndOfHeading value={end}>
        {props.query === undefined ? props.children : <Loaded query={props.query}>{props.children}</Loaded>}
      </EndOfHeading>
    </div>
  )
}

const EndOfHeading = createContext<HTMLElement | null | undefined>(undefined)

/** Puts buttons from within a page after those of its heading. Outside a page they stay where they are. */
export function InHeading({ children }: { children: ReactNode }) {
  const end = useContext(EndOfHeading)
  return end === undefined ? children : end && createPortal(children, end)
}

/** Shows a query's data once it is there. Data that was read earlier stays in sight below a later error. */
export function Loaded<Data>({ query, children }: { query: Query<Data>; children: (data: Data) => ReactNode }) {
  const { t } = useWords()
  const failed = query.error !== null && query.error !== undefined
  return (
    <>
      {failed && (
        <ProblemNote error={query.error}>
          <div>
            <Button variant="default" onClick={() => query.refetch()}>
              {t('app.retry')}
            </Button>
          </div>
        </ProblemNote>
      )}
      {query.data === undefined ? !failed && <Reading /> : children(query.data)}
    </>
  )
}

type CardProps = Omit<ComponentProps<'section'>, 'title'> & {
  title?: ReactNode
  /** A count, a link or a button opposite the title. */
  aside?: ReactNode
  /** Leaves out the space around the content, for a table. */
  flush?: boolean
}

export function Card({ title, aside, flush = false, className = '', children, ...section }: CardProps) {
  return (
    <section className={`${css.card} ${className}`} {...section}>
      {title !== undefined && (
        <div className={css.cardHead}>
          <h2>{title}</h2>
          {aside}
        </div>
      )}
      {flush ? children : <div className={css.cardBody}>{children}</div>}
    </section>
  )
}
