import type { officersFirstTexts } from './texts.first'
import type { officersTexts } from './texts'

export default {
  settings: {
    officers: 'Officers',
    officersHint: 'Who works here, what they may do, and a code for a forgotten password.',
    keywords: { officers: 'account, permission, user' },
  },
  officerReview: {
    alert: 'Changes of officers wait for your decision.',
    own: 'A change of your account waits for a review, so your rights are limited for now. Tell an administrator.',
    open: 'Review the change',
    waits: '{{id}} · waits for a review',
    question: 'Which version is right?',
  },
  collision: {
    title: 'A sign-in name was given twice',
    alert: 'Given more than once: {{names}}. Say whether each sign-in name is one person or several.',
    own: 'Your sign-in name was given twice, so your rights are limited for now. Tell an administrator.',
    ownRetired: 'This account was separated. Ask an administrator for a code or a slip for your new one.',
    settle: 'Settle the name',
    separate: 'Separate',
    retired: '{{id}} · former account, separated',
    cause: 'Before they had synced, machines gave the same sign-in name “{{id}}” to:',
    question: 'Is this one person or several?',
    several: 'Different people',
    severalHint:
      'Each gets a new sign-in name, and types that or her full name with its accents. The old passwords, tokens and drafts can no longer be used.',
    one: 'The same person',
    oneHint: 'Every password that was set opens the account: {{first}}. You can edit it afterwards.',
    self: 'Which of them are you?',
    selfHint: 'Your new account opens at once. Set a password, and look up your new sign-in name under Officers.',
    next: 'Separated. Give each a code or a slip, hand over the former account’s work, and sync the machines.',
  },
  officers: {
    add: 'Add an officer',
    change: 'Edit {{name}}',
    name: 'Name',
    post: 'Post',
    roles: 'Roles',
    fields: 'Fields of work',
    standIn: 'Stand-in',
    nobody: 'nobody',
    seen: 'Signed in at this machine',
    never: 'never',
    left: 'Left on {{day}}',
    leave: 'Has left',
    leaving: '{{name}} won’t be able to sign in any more. What they saved keeps their name.',
    back: 'Works here again',
    needRole: 'Choose at least one role.',
    code: 'Sign-in code',
    codeFor: 'Sign-in code of {{name}}',
    codeAt: 'At the machine',
    codeMake: 'Make a code',
    codeLink: 'Or send this link privately, to be opened on their own PC',
    codeHow:
      'Read this code to {{name}}. At {{machine}}, they choose “Use code” when signing in and set a new password. It is good for one sign-in, until {{until}}.',
    codeRestart: 'If the program on this machine restarts before the code is used, make a new one.',
    here: 'this machine',
  },
  batch: { handOverOf: 'Hand over the work of {{name}}' },
  protect: {
    leaving: {
      last: '{{name}} is the last person who unlocks {{names}}.',
      lastHow:
        'After this, no password opens it, and you will need the recovery sheet. First have a colleague set a password there, with a slip or a sign-in code.',
      untilSync: 'This officer can still unlock these machines, and sign in there, until they have synced: {{names}}.',
    },
  },
  limits: {
    rights: 'Separate rights',
    right: {
      export: 'Export data to files',
      delete: 'Delete and restore records',
      deleted: 'See deleted records',
      fee: 'Change or waive fees',
    },
    residents: 'Sees households',
    residentsHint: 'The whole commune’s households, residents and payments. Meant for one-stop and social officers.',
    fieldsOnly: 'Sees only the dossiers of these fields',
    fieldsOnlyHint: 'Dossiers that are assigned to this officer stay visible. Other registers aren’t limited.',
    needField: 'Choose at least one field of work.',
  },
  slips: {
    choice: 'All ordinary PCs (a sign-in slip)',
    replaces: 'If the officer already has a shared password, it works until the new slip is used.',
    own: {
      main: '{{name}} (main machine, own password)',
      marked: '{{name}} (marked, own password)',
      other: '{{name}} (takes no shared passwords yet)',
    },
  },
} satisfies typeof officersTexts.vi & typeof officersFirstTexts.vi
