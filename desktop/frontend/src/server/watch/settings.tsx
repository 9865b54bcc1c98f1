import { lazyComponent } from '../../base/loading'
import { defineSettings } from '../../base/ui/settings'
import { useWords } from '../../base/i18n'
import { useOffices } from './useOffices'
import { watchFirstTexts } from './texts.first'

export const settings = defineSettings(watchFirstTexts, {
  sites: {
    Page: lazyComponent(() => import('./Sites'), 'SitesPage'),
    State: SitesState,
    label: 'settings.sites',
    keywords: ['settings.sitesHint'],
    topic: 'province/communes#late-and-silent-offices',
    at: ['province'],
  },
})

function SitesState() {
  const { t } = useWords(watchFirstTexts)
  const offices = useOffices().data?.offices
  const placed = offices?.filter(({ site }) => site.region !== 0 || site.feeder !== '' || site.line !== '')
  return offices && t('settings.state.sites', { placed: placed?.length, all: offices.length })
}
