import type { attendanceTexts } from './texts'

export default {
  attendance: {
    since: 'The machine “{{name}}” has been unheard since {{day}}, longer than usual.',
    never: 'The machine “{{name}}” was added to the office, but has never synced.',
    advice:
      'The figures here lack what an unheard machine has saved. Switch it on, and connect it to the office’s network.',
    adviceSpare: 'If it is a spare PC, press “Not in use…” in its row.',
    open: 'See the machines',
    mark: 'Not in use…',
    markTitle: 'Mark “{{name}}” as not in use',
    markEffect:
      'The office and the province will stop waiting for this machine, and the figures will count as complete without it. The mark ends when a new save of it arrives.',
    markWarning: 'If somebody has worked on it since it last synced, let it sync first.',
    markSubmit: 'Mark as not in use',
    unmark: 'Use again…',
    unmarkTitle: 'Use “{{name}}” again',
    unmarkEffect: 'The office and the province will wait for this machine again.',
    unmarkSubmit: 'Use again',
  },
} satisfies typeof attendanceTexts.vi
