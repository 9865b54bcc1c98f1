// The manual, opened at a topic. It is meant for a dialog, so that the page behind keeps what was typed.
import { Button, Group } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useEffect, useRef, useState, type MouseEvent, type ReactNode } from 'react'
import { useWords } from '../i18n'
import { load } from '../loading'
import { Loaded } from '../ui/Page'
import css from './manual.module.css'
import type * as Pages from './pages'

/** Loads the manual's pages, with the library that draws them. */
export const usePages = () =>
  useQuery({ queryKey: ['manual'], queryFn: () => load(() => import('./pages')), structuralSharing: false })

export function Manual({ topic }: { topic: string }) {
  const query = usePages()
  return <Loaded query={query}>{(pages) => <Reader pages={pages} topic={topic} />}</Loaded>
}

function Reader({ pages, topic }: { pages: typeof Pages; topic: string }) {
  const { t, language } = useWords()
  const [start] = useState(() => pages.locate(topic, language))
  const [visited, setVisited] = useState<Pages.Place[]>([])
  const place = visited.at(-1) ?? start
  const article = useRef<HTMLElement>(null)
  useEffect(() => showHeading(article.current, place.anchor), [place])

  const link = (target: string, text: ReactNode) => {
    const next = pages.follow(place.path, target)
    if (next === null) return <span title={t('help.inSource')}>{text}</span>
    const open = (event: MouseEvent) => {
      event.preventDefault()
      setVisited([...visited, next])
    }
    return (
      <a href={`#${next.anchor}`} onClick={open}>
        {text}
      </a>
    )
  }
  return (
    <>
      <article ref={article} className={css.manual} lang={/\.vi\.md$|\/papers\//.test(place.path) ? 'vi' : 'en'}>
        <pages.Markdown key={place.path} text={pages.textOf(place.path)} link={link} />
      </article>
      <Group gap="xs">
        <Button variant="default" disabled={visited.length === 0} onClick={() => setVisited(visited.slice(0, -1))}>
          {t('help.back')}
        </Button>
        <Button variant="default" onClick={() => setVisited([...visited, pages.locate('README', language)])}>
          {t('help.contents')}
        </Button>
      </Group>
    </>
  )
}

/** Scrolls to a heading and gives it the focus, so that the arrow keys and a screen reader go on from there. */
function showHeading(article: HTMLElement | null, anchor: string) {
  const headings = [...(article?.querySelectorAll<HTMLElement>('[data-anchor]') ?? [])]
  const heading = headings.find(({ dataset }) => dataset.anchor === anchor) ?? headings[0]
  if (article === null || heading === undefined) return
  article.scrollTop = heading.offsetTop
  // A dialog that has just opened moves the focus once more, to the element with this mark.
  for (const one of headings) one.toggleAttribute('data-autofocus', one === heading)
  heading.focus({ preventScroll: true })
}
