import { lazyComponent } from '../../base/loading'
import { defineSettings } from '../../base/ui/settings'
import { showDay } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { currentOf, useOpenData } from './queries'
import { openDataFirstTexts } from './texts.first'

export const settings = defineSettings(openDataFirstTexts, {
  openData: {
    Page: lazyComponent(() => import('./OpenDataPage'), 'OpenDataPage'),
    State: OpenDataState,
    label: 'settings.openData',
    keywords: ['settings.openDataHint'],
    topic: 'province/citizens#open-data',
    at: ['province'],
    onlyState: true,
  },
})

/** The page's row in the index of the settings. */
function OpenDataState() {
  const { t } = useWords(openDataFirstTexts)
  const { data } = useOpenData()
  if (data === undefined) return null
  if (data.stale) return <Chip tone="wait">{t('openData.stale')}</Chip>
  const current = currentOf(data)
  return current === undefined ? t('openData.none') : t('openData.since', { day: showDay(current.at_ms) })
}
