import { useNode } from '../../base/api/queries'
import { useSeesOnlyFigures } from '../../base/api/seat'
import { useWords } from '../../base/i18n'
import type { MenuRow, MenuContext } from '../../base/ui/menu'
import { diagnosticsPaths } from './paths'
import { diagnosticsFirstTexts } from './texts.first'

export function useMenuRows({ at, may }: MenuContext): MenuRow[] {
  const { t } = useWords(diagnosticsFirstTexts)
  const node = useNode().data
  const seesOnlyFigures = useSeesOnlyFigures()
  return [
    {
      id: 'machine',
      to: diagnosticsPaths.machine,
      label: t('other.machine'),
      hint: t('other.machineHint'),
      current: at('machine'),
      shown: !seesOnlyFigures,
    },
    {
      id: 'demo',
      to: diagnosticsPaths.demo,
      label: t('other.demo'),
      hint: t('other.demoHint'),
      current: at('demo'),
      shown: node?.demo === true && may('write'),
    },
  ]
}
