import type { mergersFirstTexts } from './texts.first'
import type { mergersTexts } from './texts'

export default {
  settings: {
    communeMergers: 'Rename and merge communes',
    communeMergersHint: 'Figures add up under the new commune. No record is changed.',
    hamletMergers: 'Rename and merge hamlets',
    hamletMergersHint: 'Figures add up under the new hamlet. No record is changed.',
  },
  mergers: {
    add: 'Add a change',
    none: 'Nothing has been renamed or merged.',
    change: 'Change',
    status: 'Status',
    state: {
      in_force: 'In force',
      planned: 'Not yet in force',
      skipped: 'Not applied: it contradicts an earlier change',
      withdrawn: 'Withdrawn',
    },
    waiting: 'Not yet received by: {{names}}',
    name: 'New name',
    nameHint: 'In full, as it stands on paper. Leave it empty to keep the name.',
    from: 'In force from',
    fromWrong: 'Type a day, such as 01/07/2027',
    choose: 'Choose from the list',
    basis: 'Basis',
    basisHint: 'The number and date of the resolution, if there is one.',
    preview: 'Preview',
    edit: 'Edit',
    figures: 'The figures of {{year}} that this machine has',
    after: '{{name}} (after the merger)',
    withdraw: 'Withdraw',
    withdrawOf: 'Withdraw: {{says}}',
    withdrawHint: 'Names and figures will be as if this change had never been made. No record is changed.',
    nowPartOf: '{{name}} is now part of {{successor}}.',
    nowCalled: '{{name}} is now called {{today}}.',
    communes: {
      unit: 'Commune',
      into: 'Commune that continues',
      intoHint: 'The one that is renamed, or whose code is kept after the merger.',
      merged: 'Communes merged into it',
      mergedHint: 'Leave it empty to rename only.',
      effect:
        'From that day, lists, figures and reports of all periods add up under the new commune. Each office keeps its records, syncs as before, and prints the new name once it has received the change. You can withdraw a mistake.',
    },
    hamlets: {
      unit: 'Hamlet',
      into: 'Hamlet that continues',
      intoHint: 'The one that is renamed, or that takes in the others.',
      merged: 'Hamlets merged into it',
      mergedHint: 'Leave it empty to rename only.',
      effect:
        'From that day, lists, figures and reports add up under the new hamlet. Forms no longer offer the old ones, but old records keep them. Their households and inhabitants count for the new hamlet: when you enter its total, clear theirs. You can withdraw a mistake.',
    },
  },
} satisfies typeof mergersTexts.vi & typeof mergersFirstTexts.vi
