import { lazyComponent } from '../../base/loading'
import { defineSettings } from '../../base/ui/settings'
import { useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { useNumbering, type Series } from './series'
import { numberingTexts } from './texts'

export const settings = defineSettings(numberingTexts, {
  numbering: {
    Page: lazyComponent(() => import('./SeriesPage'), 'SeriesPage'),
    State: SeriesState,
    label: 'settings.numbering',
    keywords: ['settings.numberingHint'],
    topic: 'officer/documents#consecutive-numbers',
    at: ['commune'],
  },
})

function SeriesState() {
  const { t } = useWords(numberingTexts)
  const all = useNumbering().data?.series
  if (all === undefined) return null
  if (all.every(({ state }) => state === 'unheld')) return t('settings.state.notSet')
  const count = all.filter((series) => !gives(series)).length
  return count === 0 ? t('numbering.allGive') : <Chip tone="wait">{t('numbering.stalled', { count })}</Chip>
}

const gives = ({ state, holder_confirmed, holder_name }: Series) =>
  state === 'ready' || state === 'external' || (state === 'elsewhere' && holder_confirmed && holder_name !== '')
