import type { recordPageTexts } from './texts'

export default {
  record: {
    savedLater: 'It is sent to the province when there is a connection.',
    notFound: 'This record is not on this machine.',
  },
  inbox: { resending: 'This was not accepted. Check it, correct it if needed, and save to send it again.' },
  reception: { showEmpty: 'Show {{count}} empty {{count, plural(one: field; other: fields)}}' },
} satisfies typeof recordPageTexts.vi
