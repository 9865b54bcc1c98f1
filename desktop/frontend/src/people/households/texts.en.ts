import type { householdsTexts } from './texts'

export default {
  sheets: { ofPerson: 'Records of one person' },
  person: {
    open: 'In progress',
    done: 'Done',
    nothing: 'Nothing.',
    born: 'born {{born}}',
    page: 'All this person’s records',
  },
  reception: {
    sharedNumber: 'The number {{number}} is also recorded under another name:',
    sharedNumberHint:
      'Compare the name and the number with the identity card. While the names differ, they count as two people.',
  },
} satisfies typeof householdsTexts.vi
