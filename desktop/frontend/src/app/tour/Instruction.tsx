// What to do at one of the tour's stops.
import { useWords } from '../../base/i18n'
import type { Stop } from './stops'
import css from './tour.module.css'
import { tourTexts } from './texts'

export function Instruction({ stop: { id }, code = '' }: { stop: Stop; code?: string }) {
  const { t } = useWords(tourTexts)
  return (
    <p>
      {t(`tour.stops.${id}.text`)}{' '}
      {id !== 'merge' && id !== 'acknowledge' && id !== 'follow' && (
        <span className={css.type}>
          {t('tour.type')} <samp>{t(`tour.stops.${id}.type`, { code })}</samp>
        </span>
      )}
    </p>
  )
}
