import type { householdsTexts } from './texts'

export default {
  sheets: { ofPerson: 'Records of one person' },
  adding: {
    households: 'Add a household',
    residents: 'Add a member',
    payments: 'Add a recipient',
    poverty_reviews: 'Add a review’s result',
    noHousehold: 'What you add here belongs to no household. To add it to one, open that and press {{button}}.',
    findHousehold: 'Find the household',
  },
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
