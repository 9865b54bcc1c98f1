import type { accessLogFirstTexts } from './texts.first'
import type { accessLogTexts } from './texts'

export default {
  settings: {
    access: 'Access log',
    accessHint: 'Who has signed in, opened records, searched, exported or been refused on this machine.',
  },
  access: {
    at: 'When',
    who: 'Who',
    what: 'What',
    about: 'Register, record',
    record: 'Internal number',
    unknown: 'Unknown',
    times: '{{n}} {{n, plural(one: time; other: times)}}',
    restricted: 'Restricted',
    where: 'Whose log',
    here: 'This machine',
    others: 'Other machines',
    communes: 'Communes',
    othersHint:
      'Other machines send only sign-ins, exports, views of restricted records and refusals, half a day later.',
    all: 'All',
    filter: { only: 'Kind', officer: 'Officer', commune: 'Commune', from: 'From', to: 'To' },
    only: {
      'sign-ins': 'Sign-ins',
      records: 'Records opened',
      restricted: 'Restricted records',
      exports: 'Exports, downloads and prints',
      refusals: 'Refusals',
    },
    none: 'There are no such events.',
    more: 'There are older events. Filter by day, officer or kind.',
    check: 'Check the log',
    intact: 'All {{n}} lines are as they were written.',
    tampered: 'The log was tampered with. Tell the province, and leave this machine as it is.',
    readers: 'Who has opened it on this machine',
    menuHint: 'Who has read or exported what',
  },
} satisfies typeof accessLogTexts.vi & typeof accessLogFirstTexts.vi
