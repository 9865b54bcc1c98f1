// A PDF's pages, with a mark on each place of the first from which a value was read.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { idOf, once, parts } from './queries'
import type { Reading } from './read'
import css from './reading.module.css'
import type { Box } from './words'

const timeLimitMs = 60_000

type Props = Pick<Reading, 'head'> & { file: File; sheet: NonNullable<Reading['sheet']> }

export function Sheet({ file, head, sheet }: Props) {
  const { t } = useWords()
  const [page, setPage] = useState(1)
  const picture = useQuery({
    ...once,
    queryKey: ['reading', idOf(file), 'page', page],
    queryFn: async () => {
      const { drawPage, withPdf } = await import('./pdf')
      return withPdf(file, AbortSignal.timeout(timeLimitMs), (pdf) => drawPage(pdf, page, 'screen'))
    },
  })
  const place = ({ left, right, top, bottom }: Box) => ({
    left: `${((left - 2) / sheet.width) * 100}%`,
    top: `${((top - 1) / sheet.height) * 100}%`,
    width: `${((right - left + 4) / sheet.width) * 100}%`,
    height: `${((bottom - top + 5) / sheet.height) * 100}%`,
  })
  const title = t('reading.page', { n: page, total: sheet.pages })
  return (
    <div>
      {sheet.pages > 1 && (
        <div className={css.pager}>
          <Button variant="default" size="compact-xs" onClick={() => setPage(Math.max(1, page - 1))}>
            {t('reading.previous')}
          </Button>
          <span aria-live="polite">{title}</span>
          <Button variant="default" size="compact-xs" onClick={() => setPage(Math.min(sheet.pages, page + 1))}>
            {t('reading.next')}
          </Button>
        </div>
      )}
      {picture.isError && <Note tone="wait">{t('reading.notDrawn')}</Note>}
      {picture.data !== undefined && (
        <div className={css.sheet}>
          <img src={picture.data} alt={title} />
          {parts.map((part) => {
            const found = page === 1 ? head[part] : undefined
            return (
              found && (
                <mark key={part} style={place(found.box)} data-mark={part} data-empty={found.value === '' || undefined}>
                  <span>{t(`reading.mark.${part}`)}</span>
                </mark>
              )
            )
          })}
        </div>
      )}
    </div>
  )
}
