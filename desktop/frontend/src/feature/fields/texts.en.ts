import type { fieldsTexts } from './texts'

export default {
  record: {
    missing: 'missing',
    packed: '(kept by the program)',
    yes: 'yes',
    no: 'no',
    temporary: 'temporary',
    temporaryHint: 'Given by this machine for the time being. The official number comes later.',
    temporaryNew: 'Leave empty to have one assigned',
  },
  urgency: { question: 'Is this urgent?', yes: 'Urgent', no: 'Not urgent' },
  links: { none: 'None yet.' },
  firstSteps: {
    askAdministrator: 'An administrator adds these in the settings.',
    Thon: { add: 'Add the hamlets', empty: 'There are no hamlets yet.' },
    BoPhan: { add: 'Add the departments', empty: 'There are no departments yet.' },
    LinhVuc: { add: 'Add the fields of work', empty: 'There are no fields of work yet.' },
    names: 'One name on each line',
    paste: 'Type them, or paste a column from Excel. A name that is already there is skipped.',
    proposed: 'These are only common names. Change them to suit your office.',
    noName: 'Enter at least one name.',
    tooLong: 'This name is longer than {{most}} characters: {{name}}',
  },
} satisfies typeof fieldsTexts.vi
