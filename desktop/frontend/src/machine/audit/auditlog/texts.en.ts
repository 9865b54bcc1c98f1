import type { auditLogTexts } from './texts'

export default {
  sheets: { why: 'Reason', where: 'At' },
  settings: {
    acts: 'Audit log',
    actsHint: 'Who has invited, certified, revoked, given out codes, backed up or exported. Nobody can change it.',
  },
  acts: {
    find: 'Find in the log',
    none: 'Nothing yet.',
    nothing: 'Nothing in the log matches.',
    at: 'When',
    act: 'What was done',
    about: 'Recorded detail',
    by: 'By',
    program: 'noted by the program',
    more: 'These are the newest {{n}} of {{total}}. Whoever looks after the machine can list them all with vungxa audit.',
    verify: 'Whoever looks after the machine can check with vungxa audit that the log is unaltered.',
    console: 'command line ({{user}})',
  },
} satisfies typeof auditLogTexts.vi
