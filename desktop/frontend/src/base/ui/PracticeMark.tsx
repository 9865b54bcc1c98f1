// A practice node, and the demo, say so above every page and across all that is printed.
import { useQuery } from '@tanstack/react-query'
import { createPortal } from 'react-dom'
import { useApi } from '../api/queries'
import { useWords } from '../i18n'
import css from './practice.module.css'

const retryMs = 1_000

/** Whether this node holds no real data. It needs no session. */
export const useIsPractice = () => usePractice() === true

/** The same, but undefined until the node has answered. */
export function usePractice(): boolean | undefined {
  const { data } = useQuery({
    queryKey: ['practice'],
    queryFn: useApi().isPractice,
    staleTime: Infinity,
    refetchInterval: ({ state }) => state.data === undefined && retryMs,
  })
  return data
}

/** It stands outside the root, which a locked screen and a paper hide. */
export function PracticeMark() {
  const { t } = useWords()
  if (!useIsPractice()) return null
  return createPortal(
    <aside data-practice aria-label={t('app.practice')}>
      <p className={css.screen}>{t('app.practice')}</p>
      <p className={css.paper} style={watermark} data-watermark>
        {t('app.practice')}
      </p>
    </aside>,
    document.body,
  )
}

/** A fixed element is repeated on each sheet. The style is inline, so that it goes along into other documents. */
const watermark = {
  position: 'fixed',
  zIndex: 1000,
  top: '45%',
  left: 0,
  width: '100%',
  margin: 0,
  transform: 'rotate(-25deg)',
  color: 'rgb(0 0 0 / 22%)',
  font: 'bold 7vmin sans-serif',
  textAlign: 'center',
  pointerEvents: 'none',
} as const

/** Returns a document of the node's with the watermark, if the page has one. */
export function withPracticeMark(html: string): string {
  const mark = document.querySelector('[data-watermark]')
  return mark === null ? html : html.replace(/<\/body>|$/, (end) => mark.outerHTML + end)
}
