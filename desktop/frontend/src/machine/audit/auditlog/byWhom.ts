import type { Translate } from '../../../base/i18n'
import type { auditLogTexts } from './texts'

/** An officer, the user at the command line, or the program itself. */
export function byWhom(by: string, t: Translate<typeof auditLogTexts>): string {
  if (by === '') return t('acts.program')
  return by.startsWith('console:') ? t('acts.console', { user: by.slice('console:'.length) }) : by
}
