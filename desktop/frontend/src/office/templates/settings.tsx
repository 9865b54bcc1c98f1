import { lazyComponent } from '../../base/loading'
import { belowCentre, defineSettings } from '../../base/ui/settings'
import { useWords } from '../../base/i18n'
import { useUploaded } from './queries'
import { templatesFirstTexts } from './texts.first'

export const settings = defineSettings(templatesFirstTexts, {
  templates: {
    Page: lazyComponent(() => import('./TemplatesPage'), 'TemplatesPage'),
    State: TemplatesState,
    label: 'settings.templates',
    keywords: ['settings.templatesHint'],
    topic: 'officer/word#templates',
    at: belowCentre,
  },
})

/** The page's row in the index of the settings. */
function TemplatesState() {
  const { t } = useWords(templatesFirstTexts)
  const count = useUploaded().data?.length
  if (count === undefined) return null
  return count === 0 ? t('word.onlyStock') : t('word.count', { n: count })
}
