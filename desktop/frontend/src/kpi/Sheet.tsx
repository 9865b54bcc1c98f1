// The frame of a leader's pages: on the desk, on the meeting room's wall, and on A4.
import { Button } from '@mantine/core'
import { useEffect, useSyncExternalStore, type ReactNode } from 'react'
import { useNode } from '../api/queries'
import { useShortcuts } from '../app/shortcuts'
import { useWords } from '../i18n'
import { Heading } from '../ui/Heading'
import { ProblemNote } from '../ui/ProblemNote'
import { Reading } from '../ui/Reading'
import css from './kpi.module.css'

// The meeting goes on from page to page.
let meeting = false
const listeners = new Set<() => void>()

function subscribe(listener: () => void) {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

function setMeeting(on: boolean) {
  meeting = on
  listeners.forEach((listener) => listener())
  // A window that refuses the full screen still gets the large type.
  if (on) document.documentElement.requestFullscreen().catch(() => undefined)
  else if (document.fullscreenElement) void document.exitFullscreen()
}

function endWithFullScreen() {
  if (!document.fullscreenElement) setMeeting(false)
}

export function Sheet({ title, tools, children }: { title: string; tools?: ReactNode; children: ReactNode }) {
  const { t } = useWords()
  const node = useNode().data
  const large = useSyncExternalStore(subscribe, () => meeting)
  useShortcuts(large ? { Escape: () => setMeeting(false) } : {})
  useEffect(() => {
    if (!large) return
    document.addEventListener('fullscreenchange', endWithFullScreen)
    document.body.dataset.meeting = ''
    return () => document.body.removeAttribute('data-meeting')
  }, [large])
  return (
    <div className={css.page}>
      <p className={css.onPaper}>{node?.commune?.name ?? node?.province}</p>
      <div className={css.head}>
        <Heading document={title}>{title}</Heading>
        <div className={css.tools}>
          {tools}
          {large && (
            <Button variant="default" onClick={() => history.back()}>
              {t('figures.back')}
            </Button>
          )}
          <Button variant="default" onClick={() => setMeeting(!large)}>
            {t(large ? 'figures.endMeeting' : 'figures.meeting')}
          </Button>
          <Button variant="default" title={t('figures.printHint')} onClick={() => window.print()}>
            {t('figures.print')}
          </Button>
        </div>
      </div>
      {children}
    </div>
  )
}

export function Panel({ title, aside, children }: { title: string; aside?: ReactNode; children: ReactNode }) {
  return (
    <section className={css.panel} aria-label={title}>
      <header>
        <h2>{title}</h2>
        {aside}
      </header>
      {children}
    </section>
  )
}

/** What stands in the place of an answer that isn't there, or above one that couldn't be renewed. */
export function Awaited({ query }: { query: { data: unknown; error: unknown } }) {
  if (query.error !== null) return <ProblemNote error={query.error} />
  return query.data === undefined ? <Reading /> : null
}
