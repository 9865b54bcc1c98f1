// The frame of a leader's pages: on the desk, on the meeting room's wall, and on A4.
import { Button } from '@mantine/core'
import { useWindowEvent } from '@mantine/hooks'
import { useEffect, useState, useSyncExternalStore, type ReactNode } from 'react'
import { flushSync } from 'react-dom'
import { useNode } from '../../base/api/queries'
import { useShortcuts } from '../../base/ui/shortcuts'
import { useWords } from '../../base/i18n'
import { Card, Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import css from './kpi.module.css'
import { overviewTexts } from './texts'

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

/** Whether the sheet is on the meeting room's wall, or is being printed. */
export function useOffDesk(): boolean {
  const [printing, setPrinting] = useState(false)
  useWindowEvent('beforeprint', () => flushSync(() => setPrinting(true)))
  useWindowEvent('afterprint', () => setPrinting(false))
  return useSyncExternalStore(subscribe, () => meeting) || printing
}

type Props = {
  title: string
  focus?: boolean
  lead?: ReactNode
  search?: ReactNode
  tools?: ReactNode
  children: ReactNode
}

export function Sheet({ tools, children, ...head }: Props) {
  const { t } = useWords(overviewTexts)
  const node = useNode().data
  const large = useSyncExternalStore(subscribe, () => meeting)
  useShortcuts(large ? { Escape: () => setMeeting(false) } : {})
  useEffect(() => {
    if (!large) return
    document.addEventListener('fullscreenchange', endWithFullScreen)
    document.body.dataset.meeting = ''
    return () => document.body.removeAttribute('data-meeting')
  }, [large])
  const actions = (
    <>
      {tools}
      {large && (
        <Button variant="default" onClick={() => history.back()}>
          {t('figures.back')}
        </Button>
      )}
      <Button variant="default" className={large ? '' : css.onDesk} onClick={() => setMeeting(!large)}>
        {t(large ? 'figures.endMeeting' : 'figures.meeting')}
      </Button>
      <Button variant="default" className={css.onDesk} title={t('figures.printHint')} onClick={() => window.print()}>
        {t('figures.print')}
      </Button>
    </>
  )
  return (
    <Page {...head} actions={actions} width="full" className={css.page}>
      <p className={css.letterhead}>{node?.commune?.name ?? node?.province}</p>
      {children}
    </Page>
  )
}

export function Panel({ title, aside, children }: { title: string; aside?: ReactNode; children: ReactNode }) {
  return (
    <Card flush title={title} aside={aside} aria-label={title} className={css.panel}>
      {children}
    </Card>
  )
}

/** What stands in the place of an answer that isn't there, or above one that couldn't be renewed. */
export function Awaited({ query }: { query: { data: unknown; error: unknown } }) {
  if (query.error !== null) return <ProblemNote error={query.error} />
  return query.data === undefined ? <Reading /> : null
}
