import type { readersTexts } from './texts'

export default {
  restrictedReaders: {
    title: 'Readers of restricted records',
    nobody: 'The province’s page shows denunciations and other restricted records to nobody, even overdue ones.',
    ask: 'Choose a reader',
    choose: 'Choose readers…',
    effect:
      'Only those whom you tick will see every commune’s denouncers and what they wrote. Each change goes into the audit log, and the administrators and supervisors are told.',
  },
} satisfies typeof readersTexts.vi
