import { Button } from '@mantine/core'
import type { Progress } from '../api/sheets'
import { showCount } from '../format/number'
import { useWords } from '../i18n'
import css from './meter.module.css'

export function Meter({ progress: { done, total }, stop }: { progress: Progress; stop: () => void }) {
  const { t, language } = useWords()
  const counts = { done: showCount(done, language), total: showCount(total, language) }
  const text = done === 0 ? t('sheets.reading') : t(total === 0 ? 'sheets.checking' : 'sheets.progress', counts)
  return (
    <span className={css.meter}>
      <progress aria-label={text} {...(total === 0 ? {} : { value: done, max: total })} />
      {text}
      <Button variant="default" onClick={stop}>
        {t('sheets.stop')}
      </Button>
    </span>
  )
}
