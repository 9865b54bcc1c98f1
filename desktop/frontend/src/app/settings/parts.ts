// The menu of the settings. Each page is declared in its folder's settings.tsx.
import type { Collection } from '../../base/api/types'
import { settingsFiles } from '../folders'

/** By the last part of their address. */
export const parts = new Map(settingsFiles.flatMap(({ settings }) => Object.entries(settings)))

/**
 * The menu: its groups, their topics, and each topic's pages, the most used first. No kind of node has more than twelve
 * topics. A name is a part, a page of this folder, or a register. "*" stands for every register of the settings that
 * isn't named here, such as those that a province adds.
 */
export const groups: Record<string, Record<string, string[]>> = {
  office: {
    office: ['office'],
    officers: ['officers', 'departments', 'signin', 'acts', 'access'],
    hamlets: ['hamlets', 'hamletMergers'],
    communes: ['lost', 'sites', 'alarms', 'communeMergers'],
  },
  rules: {
    terms: ['terms', 'targets', 'score_rules'],
    calendar: ['calendar', 'hours', 'office_days', 'office_hours'],
    fees: ['copy_fees', 'attestation_fees', 'pension_rules'],
    lists: ['own_procedures', 'code_items', 'import_words', '*', 'unsure'],
    papers: ['templates', 'attestation_wordings', 'slip_forms', 'numbering'],
  },
  machines: {
    machines: ['machines', 'province', 'update', 'suggestions'],
    server: ['addresses', 'members', 'centre'],
    backup: ['backup'],
    protection: ['keys', 'restricted', 'erasure', 'checklist'],
    citizens: ['public', 'openData'],
    programs: ['portal', 'submissions', 'tokens', 'api', 'portal_words'],
  },
}

/** Registers that an office edits on one of the parts, and that so have no page of their own there. */
export const partOfRegister: Record<string, string> = {
  office_days: 'calendar',
  office_hours: 'hours',
  portal_form: 'portal',
  suggestions: 'suggestions',
}

/** Whether a register holds settings that people enter. */
export const isOfSettings = ({ place, kept_by }: Collection) => place === 'settings' && kept_by === undefined
