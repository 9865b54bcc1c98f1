// How every suggestion looks: marked as one, with how sure it is and why, until it is accepted or refused.
import { Button } from '@mantine/core'
import { useEffect, useEffectEvent, useRef, type ReactNode } from 'react'
import type { Label } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import css from './ai.module.css'
import { suggestTexts } from './texts'

/** The mark alone, for a row of a list. */
export function SuggestionMark({ score }: { score?: number | undefined }) {
  const { t } = useWords(suggestTexts)
  const sureness =
    score === undefined ? '' : ` · ${t(score >= 0.8 ? 'ai.sure' : score >= 0.4 ? 'ai.likely' : 'ai.unsure')}`
  return <span className={css.mark}>{t('ai.mark') + sureness}</span>
}

type Props = {
  score?: number | undefined
  why?: Label | undefined
  onAccept: () => void
  onRefuse: () => void
  acceptKey?: string
  unmarked?: boolean
  children: ReactNode
}

/**
 * Alt+Enter accepts and Esc refuses, wherever the cursor is. Of several suggestions, the last on the page gets the key.
 * With `unmarked`, each row has a mark of its own.
 */
export function Suggested({
  score,
  why,
  onAccept,
  onRefuse,
  acceptKey = 'Alt+Enter',
  unmarked = false,
  children,
}: Props) {
  const { t, label } = useWords(suggestTexts)
  const box = useRef<HTMLDivElement>(null)
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    const act = event.key === 'Escape' ? onRefuse : event.key === 'Enter' && event.altKey ? onAccept : undefined
    if (act === undefined || event.isComposing || uppermost() !== box.current) return
    event.preventDefault()
    event.stopImmediatePropagation()
    act()
  })
  useEffect(() => {
    const listener = (event: KeyboardEvent) => onKey(event)
    window.addEventListener('keydown', listener, true)
    return () => window.removeEventListener('keydown', listener, true)
  }, [])
  return (
    <div ref={box} className={css.box} role="group" aria-label={t('ai.mark')} data-suggested>
      <div aria-live="polite">{children}</div>
      <div className={css.foot}>
        {!unmarked && <SuggestionMark score={score} />}
        <small>{why !== undefined && label(why)}</small>
        <Button size="compact-sm" variant="default" onClick={onAccept} data-mantine-stop-propagation>
          {t('ai.accept')}&nbsp;<kbd>{acceptKey}</kbd>
        </Button>
        <Button size="compact-sm" variant="default" onClick={onRefuse} data-mantine-stop-propagation>
          {t('ai.refuse')}&nbsp;<kbd>Esc</kbd>
        </Button>
      </div>
    </div>
  )
}

/** The suggestion that keys are meant for. An open list, a dialog or the sign-in page covers those behind it. */
function uppermost(): Element | undefined {
  const focused = document.activeElement?.closest('[data-suggested]')
  if (focused) return focused
  if (document.querySelector('[aria-haspopup][aria-expanded="true"]') !== null) return undefined
  const top = document.querySelector('[data-shortcuts="off"], [role="dialog"][aria-modal="true"]') ?? document
  return [...top.querySelectorAll('[data-suggested]')].at(-1)
}
