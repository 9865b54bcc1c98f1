import { lazyComponent } from '../../base/loading'
import { atOffices, defineSettings } from '../../base/ui/settings'
import { useSetting } from '../../base/api/settings'
import { useWords } from '../../base/i18n'
import { machinesCalls } from './calls'
import { machinesFirstTexts } from './texts.first'

export const settings = defineSettings(machinesFirstTexts, {
  machines: {
    Page: lazyComponent(() => import('./MachinesPage'), 'MachinesPage'),
    State: MachinesState,
    label: 'settings.machines',
    keywords: ['settings.machinesHint', 'settings.keywords.machines'],
    topic: 'office/machines',
    at: atOffices,
  },
})

function MachinesState() {
  const { t } = useWords()
  const machines = useSetting(machinesCalls, 'machines').data?.filter(
    ({ role, lost }) => role !== 'province' && lost === undefined,
  )
  return machines && t('settings.state.machines', { count: machines.length })
}
