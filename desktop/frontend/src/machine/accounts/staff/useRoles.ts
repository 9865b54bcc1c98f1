import { useSchema } from '../../../base/api/queries'
import type { Schema } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { useAtCentre } from '../../../feature/network/level'
import { officersTexts } from './texts'

/** The roles in words. The centre has a province's roles, and its administrator is called after it. */
export function useRoles(schema: Schema) {
  const { t, label } = useWords(officersTexts)
  const atCentre = useAtCentre()
  return schema.roles.map((role) =>
    atCentre && role.rights.includes('manage')
      ? { id: role.id, name: t('officers.centreRole'), hint: t('officers.centreRoleHint') }
      : { id: role.id, name: label(role.label), hint: label(role.hint) },
  )
}

/** Returns a test of whether one of an officer's roles leads the office. */
export function useIsLeader() {
  const all = useSchema().data?.roles ?? []
  return ({ roles }: { roles: string[] }) => all.some(({ id, oversees }) => oversees && roles.includes(id))
}
