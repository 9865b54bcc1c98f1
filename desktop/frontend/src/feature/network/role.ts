// The role of a node in words. A role that this page doesn't know is shown as it is.
import type { Translate } from '../../base/i18n'
import type { networkTexts } from './texts'

/** A main machine keeps that role in its certificate after it is revoked or blocked, which `lost` says. */
export function roleText(role: string, lost: boolean, t: Translate<typeof networkTexts>): string {
  if (role === 'box' && lost) return t('role.formerBox')
  return role === 'box' || role === 'laptop' || role === 'province' ? t(`role.${role}`) : role
}
