// The index of the settings. Each page is declared in its folder's settings.tsx.
import { settingsFiles } from '../folders'

/** By the last part of their address. */
export const parts = new Map(settingsFiles.flatMap(({ settings }) => Object.entries(settings)))

/**
 * The index: its groups, their topics, and each topic's rows, the most used first. No kind of node has more than twelve
 * topics. A name is a part, or else a register of the settings. "rules" leads to the province's rules, and "*" stands
 * for every register that isn't named here, such as those that a province adds.
 */
export const groups = {
  office: [
    ['office', 'code_items', 'targets'],
    ['officers', 'departments', 'signin'],
    ['hamlets', 'hamletMergers'],
    ['calendar', 'hours'],
  ],
  work: [
    ['own_procedures', 'terms', 'pension_rules', 'score_rules', 'suggestions', 'import_words', '*'],
    ['copy_fees', 'attestation_fees', 'attestation_wordings'],
    ['numbering', 'templates', 'slip_forms'],
  ],
  communes: [['rules'], ['lost', 'sites', 'alarms'], ['communeMergers']],
  safety: [['backup'], ['keys', 'restricted', 'erasure'], ['acts', 'access']],
  connections: [
    ['machines', 'update'],
    ['addresses', 'members'],
    ['public', 'openData'],
    ['province', 'centre', 'portal', 'submissions', 'tokens', 'api'],
  ],
} as const

/** Registers that are edited on one of the parts, and so have no row and no list of their own. */
export const partOfRegister: Record<string, string> = {
  office_days: 'calendar',
  office_hours: 'hours',
  portal_form: 'portal',
  suggestions: 'suggestions',
}
