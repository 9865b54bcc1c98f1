// A PDF's pages, one at a time. Given its head, it marks each place of the first page from which a value was read.
import { Button } from '@mantine/core'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useEffect, useRef, useState } from 'react'
import { useWords } from '../../../base/i18n'
import { load } from '../../../base/loading'
import { Note } from '../../../base/ui/Note'
import { useShortcuts } from '../../../base/ui/shortcuts'
import { Turnable } from '../../../base/ui/Turnable'
import type { Head } from './head'
import type { Drawing, Viewer } from './pdf'
import { idOf, once, parts } from './queries'
import css from './reading.module.css'
import type { Box } from './words'
import { readingTexts } from './texts'

function useDrawing(file: Blob, number: number) {
  const viewer = useRef<Viewer>(null)
  useEffect(
    () => () => {
      viewer.current?.close()
      viewer.current = null
    },
    [file],
  )
  return useQuery({
    ...once,
    queryKey: ['reading', idOf(file), 'page', number],
    placeholderData: keepPreviousData,
    queryFn: async ({ signal }) => {
      const pdf = await load(() => import('./pdf'))
      signal.throwIfAborted() // Nobody would close it any more.
      return (viewer.current ??= new pdf.Viewer(file)).draw(number)
    },
  })
}

/** Give it a new `key` for another file. */
export function Sheet({ file, head = {} }: { file: Blob; head?: Head }) {
  const { t } = useWords(readingTexts)
  const [number, setNumber] = useState(1)
  const { data, error, isFetching } = useDrawing(file, number)
  const [pages, setPages] = useState(1) // It outlasts a page that can't be drawn.
  if (data !== undefined && data.pages !== pages) setPages(data.pages)
  const top = useRef<HTMLDivElement>(null)
  const turn = (by: number) => {
    if (number + by < 1 || number + by > pages) return
    setNumber(number + by)
    top.current?.scrollIntoView({ block: 'nearest' })
  }
  useShortcuts(pages > 1 ? { ArrowLeft: () => turn(-1), ArrowRight: () => turn(1) } : {})
  const button = { variant: 'default', size: 'compact-sm' }
  return (
    <div aria-busy={isFetching} className={css.pages}>
      <div ref={top} className={css.top} />
      {pages > 1 && (
        <div className={css.pager}>
          <Button {...button} aria-keyshortcuts="ArrowLeft" onClick={() => turn(-1)}>
            {t('reading.previous')}
          </Button>
          <span aria-live="polite">{t('reading.page', { n: number, total: pages })}</span>
          <Button {...button} aria-keyshortcuts="ArrowRight" onClick={() => turn(1)}>
            {t('reading.next')}
          </Button>
        </div>
      )}
      {error && (
        <Note tone="wait">{t(error.name === 'PasswordException' ? 'reading.locked' : 'reading.notDrawn')}</Note>
      )}
      {data?.incomplete === true && <Note tone="wait">{t('reading.incomplete')}</Note>}
      {data?.tooLarge === true && <Note tone="wait">{t('reading.pageTooLarge')}</Note>}
      {data === undefined && !error && <Blank />}
      {data !== undefined && (
        <Turnable>
          <Drawn drawing={data} head={data.number === 1 ? head : {}} />
        </Turnable>
      )}
    </div>
  )
}

/** Takes a page's room while it is fetched and drawn, so that nothing below it moves. */
export function Blank() {
  const { t } = useWords(readingTexts)
  return <p className={css.blank}>{t('reading.opening')}</p>
}

function Drawn({ drawing: { picture, number, pages, width, height }, head }: { drawing: Drawing; head: Head }) {
  const { t } = useWords(readingTexts)
  const place = ({ left, right, top, bottom }: Box) => ({
    left: `${((left - 2) / width) * 100}%`,
    top: `${((top - 1) / height) * 100}%`,
    width: `${((right - left + 4) / width) * 100}%`,
    height: `${((bottom - top + 5) / height) * 100}%`,
  })
  return (
    <div className={css.sheet}>
      <img src={picture} alt={t('reading.page', { n: number, total: pages })} />
      {parts.map((part) => {
        const found = head[part]
        return (
          found?.box && (
            <mark key={part} style={place(found.box)} data-mark={part} data-empty={found.value === '' || undefined}>
              <span>{t(`reading.mark.${part}`)}</span>
            </mark>
          )
        )
      })}
    </div>
  )
}
