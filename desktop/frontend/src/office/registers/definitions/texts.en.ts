import type { definitionsFirstTexts } from './texts.first'
import type { definitionsTexts } from './texts'

export default {
  editor: { extend: 'Add to a built-in register' },
  communeLists: {
    withdraw: {
      title: 'Take back a list',
      hint: 'Choose the list to take back. Its rows are deleted at each commune’s next sync. A row that a commune has edited stays, even if that edit hasn’t reached you yet.',
      none: 'No list has been sent for this register.',
      sent: 'rows: {{rows}}, communes: {{communes}}',
      standing: 'Can be taken back: {{untouched}} · Edited by communes: {{edited}} · Taken back: {{withdrawn}}',
      submit: 'Take back',
      submitRows: 'Take back (rows: {{untouched}})',
      done: 'Rows taken back: {{withdrawn}}. Edited rows that stay: {{edited}}.',
    },
  },
  definitions: {
    title: "The province's registers",
    menuHint: 'Make a register for the communes, or add fields to a built-in one',
    lead: "The province's registers reach the communes by themselves, over a connection or by USB drive.",
    add: 'Add a register',
    none: 'The province has made no register yet. Press “Add a register”, and choose the Excel file that you use today.',
    register: 'Register',
    latest: 'Latest version',
    version: 'Version {{version}}',
    draft: 'A draft, not sent',
    communesUsing: 'Communes that use it',
    ofCommunes: '{{current}} of the {{sent}} that were sent the register',
    needsHand: 'Needs attention',
    communes: 'Communes: {{n}}',
    extension: 'adds to a built-in register',
    retired: 'retired',
    changed: 'has unsent changes',
    changedNote: "This register has unsent changes. The communes don't see them yet.",
    neverSent: "A draft. The communes don't see it yet.",
    standing:
      'Version {{version}} · used by {{current}} of the {{all}} joined {{all, plural(one: commune; other: communes)}}',
    open: 'Open the register',
    edit: 'Edit',
    whoHas: 'Who has which version',
    commune: 'Commune',
    using: 'In use',
    delivery: 'Status',
    heard: 'Last contact',
    noCommunes: 'No commune has joined the province yet.',
    later: "Communes that haven't joined get the register when they do: {{n}}.",
    inWaves: 'Version {{version}} goes out in waves: wave {{n}} of {{of}}, {{state}}.',
    behind: {
      without: 'Not known to have this register, so their figures may be missing: {{names}}.',
      older: 'Still on an older version, so figures of new fields and choices may be missing: {{names}}.',
      others: 'and {{n}} more',
    },
    state: {
      using: 'Has the latest',
      behind: 'Not sent the latest',
      unsent: 'Not sent',
      waiting: 'Waits for version {{version}}',
      too_old: 'Program too old',
      failed: "Can't use version {{version}}",
    },
    machine: {
      using: '{{name}}: has it',
      waiting: "{{name}}: hasn't confirmed it",
      too_old: '{{name}}: needs an update (it runs {{program}})',
      failed: '{{name}}: {{reason}}',
    },
    action: {
      retire: 'Retire',
      reopen: 'Use again',
      discard: 'Delete the draft',
      sendAll: 'Send the blank register to all communes',
    },
    confirm: {
      retire:
        'Communes will add no new records, and the register leaves the overview. Its records can still be read, corrected and exported.',
      reopen: 'The communes that have this register will be able to add records again.',
      discard: 'The unsent changes will be lost. The versions that were sent stay as they are.',
      sendAll: 'Version {{version}} will go to every commune of the province, also to those that join later.',
    },
    pending: {
      waiting:
        "Records of a new register of the province wait on this machine: {{n}}. They aren't lost, and will show once it has that register and can use it.",
      foreign:
        "This machine holds data of registers that it doesn't know: {{names}}. Ask the administrator to update the program, or to load them.",
      tooOld:
        "The province has sent version {{version}} of “{{label}}”, but this machine's program needs an update to use it.",
      failed: "This machine can't use version {{version}} of “{{label}}”. The province is told at the next sync.",
      goesOn: 'You can go on working with version {{version}}.',
    },
  },
} satisfies typeof definitionsTexts.vi & typeof definitionsFirstTexts.vi
