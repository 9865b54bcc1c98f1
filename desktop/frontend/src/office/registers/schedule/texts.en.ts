import type { scheduleTexts } from './texts'
import type { scheduleFirstTexts } from './texts.first'

export default {
  schedule: { title: 'The week’s schedule', hint: 'Plan it, print it and send it by Zalo', clash: 'same hour' },
  week: {
    range: '{{from}} to {{to}}',
    before: 'The week before',
    after: 'The week after',
    day: 'Day',
    hour: 'Hour',
    subject: 'Subject',
    chair: 'Chair',
    attendees: 'Who attends',
    place: 'Place',
    days: { 0: 'Monday', 1: 'Tuesday', 2: 'Wednesday', 3: 'Thursday', 4: 'Friday', 5: 'Saturday', 6: 'Sunday' },
    free: 'Nothing planned',
    erased: 'Erased',
    undecided: 'two machines differ',
    add: 'Add',
    adding: 'Add to the schedule',
    word: 'Download for Word',
    zalo: 'Copy for Zalo',
    sent: 'The items that are copied',
    copy: 'Copy',
    copied: 'The schedule is copied. Paste it into Zalo.',
    notCopied: 'The browser didn’t allow copying. Select the text, and press Ctrl+C.',
  },
} satisfies typeof scheduleTexts.vi & typeof scheduleFirstTexts.vi
