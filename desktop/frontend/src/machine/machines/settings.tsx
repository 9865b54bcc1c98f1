import { lazyComponent } from '../../base/loading'
import { atOffices, defineSettings } from '../../base/ui/settings'
import { machinesFirstTexts } from './texts.first'

export const settings = defineSettings(machinesFirstTexts, {
  machines: {
    Page: lazyComponent(() => import('./MachinesPage'), 'MachinesPage'),
    label: 'settings.machines',
    keywords: ['settings.machinesHint', 'settings.keywords.machines'],
    topic: 'office/machines',
    at: atOffices,
  },
})
