import type { emergenciesTexts } from './texts'

export default {
  hamletDanger: {
    line: '{{place}} reports: {{summary}}.',
    several: 'Other hamlets with urgent news: {{n}}.',
    unconfirmed: 'The commune hasn’t confirmed it.',
    unreported: 'It isn’t in a disaster report yet.',
    details: 'See each hamlet',
    forms: 'See the forms',
    report: 'Report it now',
    unknown: 'The hamlets’ urgent news couldn’t be checked.',
  },
  reports: {
    storm: {
      sum: 'In all: {{summary}}.',
      messages: '{{n}} urgent messages on disasters.',
      centre: { acknowledge: 'Acknowledge and tell the centre', running: 'Disasters that aren’t closed: {{summary}}.' },
    },
    emergency: {
      title: '{{name}} reports a disaster: {{summary}}.',
      help: 'Help requested: {{text}}',
      open: 'Read and acknowledge',
      acknowledge: 'Acknowledge',
      byOthers: 'Nobody has acknowledged this. Tell an administrator of the province now.',
      unknown: 'Urgent news of disasters couldn’t be checked. Look under Reports.',
      call: 'If it can’t wait, telephone the province.',
    },
  },
} satisfies typeof emergenciesTexts.vi
