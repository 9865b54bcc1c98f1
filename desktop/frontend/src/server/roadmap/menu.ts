import { useWords } from '../../base/i18n'
import type { MenuRow, MenuContext } from '../../base/ui/menu'
import { updatesFirstTexts } from '../../machine/updates/texts.first'
import { useOfficeAsks } from '../requests/queries'
import { roadmapPaths } from './paths'
import { roadmapFirstTexts } from './texts.first'

export function useMenuRows({ at, may, hasOffices, atCentre }: MenuContext): MenuRow[] {
  const { t } = useWords(roadmapFirstTexts, updatesFirstTexts)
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
    {
      id: 'release',
      shown: hasOffices && !atCentre,
      to: roadmapPaths.release,
      label: t('settings.update'),
      current: at('release'),
    },
  ]
}
