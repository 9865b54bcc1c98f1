import type { recordPageTexts } from './texts'

export default {
  record: {
    notFound: 'This record is not on this machine.',
  },
  reception: { showEmpty: 'Show {{count}} empty {{count, plural(one: field; other: fields)}}' },
} satisfies typeof recordPageTexts.vi
