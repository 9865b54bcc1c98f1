import type { emergenciesTexts } from './texts'

export default {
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
