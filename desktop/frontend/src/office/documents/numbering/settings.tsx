import { lazyComponent } from '../../../base/loading'
import { defineSettings } from '../../../base/ui/settings'
import { useWords } from '../../../base/i18n'
import { useNumbering, type Series } from './series'
import { numberingTexts } from './texts'

export const settings = defineSettings(numberingTexts, {
  numbering: {
    Page: lazyComponent(() => import('./SeriesPage'), 'SeriesPage'),
    useWarning,
    label: 'settings.numbering',
    keywords: ['settings.numberingHint'],
    topic: 'officer/documents#consecutive-numbers',
    at: ['commune'],
  },
})

function useWarning() {
  const { t } = useWords(numberingTexts)
  const all = useNumbering().data?.series ?? []
  const count = all.filter((series) => !gives(series)).length
  return count > 0 && all.some(({ state }) => state !== 'unheld') && t('numbering.stalled', { count })
}

const gives = ({ state, holder_confirmed, holder_name }: Series) =>
  state === 'ready' || state === 'external' || (state === 'elsewhere' && holder_confirmed && holder_name !== '')
