import { lazyComponent } from '../../../base/loading'
import { defineSettings } from '../../../base/ui/settings'
import { useWords } from '../../../base/i18n'
import { useOpenData } from './queries'
import { openDataFirstTexts } from './texts.first'

export const settings = defineSettings(openDataFirstTexts, {
  openData: {
    Page: lazyComponent(() => import('./OpenDataPage'), 'OpenDataPage'),
    useWarning,
    label: 'settings.openData',
    keywords: ['settings.openDataHint'],
    topic: 'province/citizens#open-data',
    at: ['province'],
    onlyState: true,
  },
})

function useWarning() {
  const { t } = useWords(openDataFirstTexts)
  return useOpenData().data?.stale === true && t('openData.stale')
}
