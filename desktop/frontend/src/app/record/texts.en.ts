import type { recordPageTexts } from './texts'

export default {
  record: {
    notFound: 'This record is not on this machine.',
    notFoundHint: 'It may not have been entered or synced yet, or you may lack the right to see it.',
  },
  reception: { showEmpty: 'Show {{count}} empty {{count, plural(one: field; other: fields)}}' },
} satisfies typeof recordPageTexts.vi
