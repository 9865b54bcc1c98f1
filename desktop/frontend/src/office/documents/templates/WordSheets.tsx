// The pages of a Word file, approximately as Word shows them, scaled to the width that is there.
import { useElementSize } from '@mantine/hooks'
import { useEffect, useState } from 'react'
import { bytesOf } from '../../../base/api/base64'
import { useWords } from '../../../base/i18n'
import { load } from '../../../base/loading'
import { Note } from '../../../base/ui/Note'
import css from './word.module.css'
import { templatesFirstTexts } from './texts.first'

/** An A4 page in CSS pixels, until the file's own size is known. */
const a4 = { width: 796, height: 1125 }

/**
 * `content` is the file, or its base64. It is drawn in a frame that may run no script, so neither the file's styles nor
 * anything else in it can reach the page. `onMarked` learns whether any of its text is shaded.
 */
export function WordSheets({ content, onMarked }: { content: string | Blob; onMarked?: (marked: boolean) => void }) {
  const { t } = useWords(templatesFirstTexts)
  const { ref, width: room } = useElementSize<HTMLDivElement>()
  const [body, setBody] = useState<HTMLElement | null>(null)
  const [drawn, setDrawn] = useState<typeof a4 | null>(null)
  const [failed, setFailed] = useState(false)
  useEffect(() => {
    if (body === null) return undefined
    let current = true
    load(() => import('./render'))
      .then(({ draw }) => draw(typeof content === 'string' ? bytesOf(content) : content))
      .then((nodes) => {
        if (!current) return
        body.replaceChildren(...nodes)
        setDrawn({ width: body.offsetWidth || a4.width, height: body.offsetHeight + 2 })
        setFailed(false)
        onMarked?.(body.querySelector("span[style*='background-color']") !== null)
      })
      .catch(() => current && setFailed(true))
    return () => {
      current = false
    }
  }, [body, content, onMarked])
  const size = drawn ?? a4
  const scale = room > 0 ? Math.min(1, room / size.width) : 1
  return (
    <div ref={ref} className={css.sheets} aria-busy={drawn === null && !failed} data-word-sheets>
      {failed && <Note tone="wait">{t('word.notDrawn')}</Note>}
      <div hidden={failed} style={{ width: size.width * scale, height: size.height * scale }}>
        <iframe
          title={t('word.preview')}
          sandbox="allow-same-origin"
          srcDoc={'<!doctype html><html lang="vi"><body></body></html>'}
          tabIndex={-1}
          style={{ ...size, transform: `scale(${scale})` }}
          onLoad={(event) => setBody(event.currentTarget.contentDocument?.body ?? null)}
        />
      </div>
    </div>
  )
}
