import { lazyComponent } from '../../base/loading'
import { atOffices, defineSettings } from '../../base/ui/settings'
import { mergersFirstTexts } from './texts.first'

export const settings = defineSettings(mergersFirstTexts, {
  communeMergers: {
    Page: lazyComponent(() => import('./MergersPage'), 'MergersPage'),
    label: 'settings.communeMergers',
    keywords: ['settings.communeMergersHint'],
    topic: 'province/mergers',
    at: ['province'],
  },
  hamletMergers: {
    Page: lazyComponent(() => import('./MergersPage'), 'MergersPage'),
    label: 'settings.hamletMergers',
    keywords: ['settings.hamletMergersHint'],
    topic: 'province/mergers',
    at: atOffices,
  },
})
