import type { booksFirstTexts } from './texts.first'
import type { booksTexts } from './texts'

export default {
  books: {
    title: 'Book by year',
    back: 'List',
    year: 'Year',
    total: '{{year}} has {{n}} {{n, plural(one: entry; other: entries)}}.',
    running: 'A leader can close it when the year is over.',
    open: 'No leader has closed it yet.',
    none: 'There are no entries to show.',
    restricted:
      'Restricted, and so counted but neither shown, printed nor exported: {{n}} {{n, plural(one: entry; other: entries)}}.',
    print: 'Print the book',
    folder: 'Download the folder',
    missing:
      'The folder lacks {{n}} {{n, plural(one: file; other: files)}}, missing or damaged on this machine. Its list of contents names each. Sync, and download it again.',
    closeYear: 'Close the book of {{year}}',
    closeHint:
      'The book of {{year}} has {{n}} {{n, plural(one: entry; other: entries)}}. Once it is closed, adding, changing or deleting one needs a leader’s reason.',
    unfinished: 'Unfinished work goes on: {{n}} {{n, plural(one: entry; other: entries)}}.',
    heard: '{{name}}: last heard {{at}}.',
    heardHint: 'A contact doesn’t prove that everything has arrived. Compare the total on each machine.',
    neverHeard: '{{name}}: never heard.',
    unheard: 'Not synced since the year ended',
    unheardHint: 'It is best to sync these machines first. What arrives later is kept, and waits for a leader.',
    anyway: 'Close it now anyway',
    closed: 'The book of {{year}} is closed',
    closedBy: '{{leader}} closed it on {{day}}, with {{n}} {{n, plural(one: entry; other: entries)}}.',
    wereUnheard: 'Not synced then: {{names}}.',
    locked: 'A leader has to unlock this entry with a reason before it is changed.',
    goesOn: 'Work goes on. Deleting this entry, or changing its number, entry date, name or subject, needs an unlock.',
    unlockHint: 'This entry can then be changed, deleted or restored, until a leader locks it again.',
    reopenHint:
      'The whole book can then be added to and changed, until it is closed again. To correct one entry, unlock it on its own page.',
    reason: 'Reason',
    reasonHint: 'It is kept for good and printed with the book. Don’t name or describe a citizen.',
    waiting: 'Waiting for a leader',
    anEntry: 'An entry',
    toInbox: 'Review and confirm',
    events: 'Closings and corrections',
    when: 'When',
    leader: 'Leader',
    what: 'Action',
    action: {
      close: 'Close the book',
      reopen: 'Reopen the book',
      unlock: 'Unlock the entry',
      accept: 'Confirm and lock the entry',
    },
  },
} satisfies typeof booksTexts.vi & typeof booksFirstTexts.vi
