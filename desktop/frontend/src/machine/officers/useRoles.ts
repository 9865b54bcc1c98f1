import type { Schema } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { useAtCentre } from '../../feature/network/level'
import { officersTexts } from './texts'

/** The roles in words. The centre has a province's roles, and its administrator is called after it. */
export function useRoles(schema: Schema) {
  const { t, label } = useWords(officersTexts)
  const atCentre = useAtCentre()
  return schema.roles.map((role) =>
    atCentre && role.id === 'tinh-quan-tri'
      ? { id: role.id, name: t('officers.centreRole'), hint: t('officers.centreRoleHint') }
      : { id: role.id, name: label(role.label), hint: label(role.hint) },
  )
}
