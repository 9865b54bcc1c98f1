import { useWords } from '../../base/i18n'
import type { MenuRow, MenuContext } from '../../base/ui/menu'
import { useOfficeAsks } from '../../office/asks/queries'
import { roadmapPaths } from './paths'
import { roadmapFirstTexts } from './texts.first'

export function useMenuRows({ at, may, hasOffices, atCentre }: MenuContext): MenuRow[] {
  const { t } = useWords(roadmapFirstTexts)
  const road = useOfficeAsks().data?.roadmap
  return [
    {
      id: 'roadmap',
      shown: atCentre ? may('figures') : hasOffices || road !== undefined,
      to: roadmapPaths.roadmap,
      label: t('roadmap.title'),
      hint: t('roadmap.menuHint'),
      current: at('roadmap'),
    },
  ]
}
