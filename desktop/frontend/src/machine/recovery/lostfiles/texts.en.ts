import type { lostFilesTexts } from './texts'

export default {
  files: {
    losses: {
      title: 'Lost attachments: {{n}}',
      unlisted: 'Not listed here: {{n}}',
      unnamed: 'An attachment',
      how: 'Connect the backup drive, and search again. If you have the paper, scan it again and take the lost file off its record.',
      search: 'Search again',
      searched: 'These files weren’t found in any connected backup. Other machines are still being asked.',
      accept: 'Accept the loss',
      consequence:
        'The warnings end here and at the province, and old backups expire again. On this machine, the records still say that the files are lost. The audit log records your name.',
    },
  },
} satisfies typeof lostFilesTexts.vi
