// Paging by cursor: forth with what the node gave, back through the pages that were opened.
import { Button } from '@mantine/core'
import { useShortcuts } from '../../base/ui/shortcuts'
import { showCount } from '../../base/format/number'
import { useWords } from '../../base/i18n'
import { Icon } from '../../base/ui/icons'
import css from './list.module.css'
import { listTexts } from './texts'

/** `total` is null where nobody counts. */
type Props = {
  from: number
  count: number
  total: number | null
  back: string[] | null
  forth: string[] | null
  turn: (cursors: string[] | null) => void
}

export function Pager({ from, count, total, back, forth, turn }: Props) {
  const { t, language } = useWords(listTexts)
  const isPaged = back !== null || forth !== null
  useShortcuts(isPaged ? { ArrowLeft: () => turn(back), ArrowRight: () => turn(forth) } : {})
  if (count === 0 && back === null) return null
  if (!isPaged) return <p className={css.hint}>{t('list.total', { total: showCount(count, language) })}</p>
  const range = { from: showCount(from + 1, language), to: showCount(from + count, language) }
  return (
    <nav className={css.pager} aria-label={t('list.pages')}>
      <Button
        variant="default"
        disabled={back === null}
        onClick={() => turn(back)}
        leftSection={<Icon name="left" />}
        aria-keyshortcuts="ArrowLeft"
      >
        {t('list.previous')}
      </Button>
      <span aria-live="polite">
        {total === null ? t('list.rangeOnly', range) : t('list.range', { ...range, total: showCount(total, language) })}
      </span>
      <Button
        variant="default"
        disabled={forth === null}
        onClick={() => turn(forth)}
        rightSection={<Icon name="right" />}
        aria-keyshortcuts="ArrowRight"
      >
        {t('list.next')}
      </Button>
    </nav>
  )
}
