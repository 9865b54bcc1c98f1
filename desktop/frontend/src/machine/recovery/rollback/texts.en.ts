import type { rollbackTexts } from './texts'

export default {
  rollback: {
    checks: 'What to check',
    open: 'Open',
    close: 'Close this notice…',
    closeTitle: 'Close the notice',
    closeHow: 'Close it only when all is checked. The earlier tokens are revoked for good.',
    closeIncomplete:
      'Not everybody has been in touch since. Once it is closed, figures and reports are no longer marked as possibly incomplete.',
    checked: 'All is checked',
    onlyMoved: 'It was only moved, and nothing is lost',
    incomplete: 'Possibly incomplete: the data have gone back in time.',
  },
} satisfies typeof rollbackTexts.vi
