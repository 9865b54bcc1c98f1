import { lazyComponent } from '../../base/loading'
import { atOffices, defineSettings } from '../../base/ui/settings'
import { useWords } from '../../base/i18n'
import { useMergers } from './queries'
import { mergersFirstTexts } from './texts.first'

export const settings = defineSettings(mergersFirstTexts, {
  communeMergers: {
    Page: lazyComponent(() => import('./MergersPage'), 'MergersPage'),
    State: MergersState,
    label: 'settings.communeMergers',
    keywords: ['settings.communeMergersHint'],
    topic: 'province/mergers',
    at: ['province'],
  },
  hamletMergers: {
    Page: lazyComponent(() => import('./MergersPage'), 'MergersPage'),
    State: MergersState,
    label: 'settings.hamletMergers',
    keywords: ['settings.hamletMergersHint'],
    topic: 'province/mergers',
    at: atOffices,
  },
})

/** The page's row in the index of the settings. */
function MergersState() {
  const { t } = useWords(mergersFirstTexts)
  const count = useMergers().data?.decisions.filter(({ state }) => state !== 'withdrawn').length
  if (count === undefined) return null
  return count === 0 ? t('mergers.none') : t('mergers.count', { count })
}
