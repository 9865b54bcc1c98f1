import type { inboxFirstTexts } from './texts.first'
import type { inboxTexts } from './texts'

export default {
  inbox: {
    none: 'Nothing needs a decision.',
    noneOfKind: 'Nothing of this kind waits.',
    kinds: 'Kinds',
    kind: {
      fork: 'Duplicated machine',
      refused: 'Refused',
      edited: 'Edited after deletion',
      late: 'Edited too late',
      number: 'Duplicate number',
      overfull: 'Overfull record',
      conflict: 'Conflict',
    },
    toSettle: 'To choose or confirm',
    conflict: 'two machines changed {{fields}} in different ways. Both values are kept.',
    overfull: 'too much has been saved in it. Every save is kept.',
    number:
      'another record has the number {{number}} too. Open one of them, empty the field of the number and save: it gets a new one.',
    edited:
      '{{by}} edited it at {{at}} without knowing that {{who}} had deleted the record at {{deletedAt}}. The record is hidden.',
    editedOnly: '{{by}} edited it at {{at}} without knowing that the record had been deleted. The record is hidden.',
    late: '{{by}} edited at {{at}} a record that was deleted for good, or that came from a machine which had gone back in time. The edit wasn’t applied. If the record is still in its list, repeat the edit there.',
    lateForgotten:
      'An edit came after all machines had deleted and cleared the record. What it said is no longer on this machine; the province keeps it.',
    fork: 'two different copies of the data bear this machine’s name, because its disk was copied or it went on from an older backup. This was noticed at {{at}}. No data is lost: both are kept and shown.',
    forkReport:
      'Switch one of the two copies of that machine off and tell the administrator of the province; the other works as before. What differs between them counts as received only once the province has decided.',
    forkDecided:
      'The province has chosen which copy is the official one. Tell the administrator of the province if that machine still runs in two places.',
    twice:
      'this machine is in use in two places (the old machine still runs after a restore on a new one, or its disk was copied); most recently at {{at}}. No data is lost, but the two machines keep disconnecting each other.',
    twiceReport:
      'Switch one of the two machines off for good and tell the administrator of the province. Once only one of them runs, this goes away by itself after a week.',
    forkUnknown: 'A machine without a known name',
    refused:
      '{{by}} saved it at {{at}}, but {{peer}} does not take it: {{why}} It is still on this machine, and everything else goes on.',
    hidden: '{{by}} saved it at {{at}}. {{why}}',
    resend: 'Correct and send again',
    settle: 'Look and choose the value',
    open: 'Open',
    restore: 'Restore',
    keepDeleted: 'Keep it deleted',
    remake: 'Make a new record of this',
    dismiss: 'Seen, take it off this machine’s list',
    dismissed: 'It was taken off the list. The save itself is kept.',
    readOnly: 'This waits for the commune to decide.',
  },
  cash: { paidAndDeleted: 'A fee of {{amount}} đồng was taken. If this stays deleted, it leaves the day’s cash.' },
} satisfies typeof inboxTexts.vi & typeof inboxFirstTexts.vi
