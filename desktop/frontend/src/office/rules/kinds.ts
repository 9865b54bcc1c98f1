// The registers of the settings for which a server sends rules.
import type { Translate } from '../../base/i18n'
import type { rulesFirstTexts } from './texts.first'

const named = [
  'own_procedures',
  'office_days',
  'office_hours',
  'terms',
  'copy_fees',
  'attestation_fees',
  'attestation_wordings',
  'pension_rules',
  'slip_forms',
  'code_items',
] as const

export const isRuleKind = (id: string): id is (typeof named)[number] => named.some((name) => name === id)

/** The collections are named for an office's own settings, so rules have names of their own. */
export const kindName = (id: string, t: Translate<typeof rulesFirstTexts>): string =>
  isRuleKind(id) ? t(`rules.kind.${id}`) : id
