import type { updatesFirstTexts } from './texts.first'
import type { updatesTexts } from './texts'

export default {
  settings: {
    update: 'Updates',
    updateHint: 'The program that runs, and the new one that the province sends.',
    state: { ready: 'Version {{version}} is ready' },
  },
  care: { at: 'At' },
  update: {
    running: 'This machine runs {{version}}.',
    former: 'The former one, {{version}}, is kept to go back to.',
    none: 'No update has reached this machine yet.',
    offered: 'Newest release: {{version}}',
    withdrawn: 'The province has taken back {{version}}',
    self: 'this machine',
    fetched: '{{have}} of {{all}}',
    now: 'Update now',
    nowHow:
      'The program stops for some seconds, and everybody at this machine signs in again. If the new one doesn’t work, the old one goes on.',
    asked: 'The machine is updating. Sign in again when the page asks.',
    how: 'Each machine updates itself outside office hours, also in the lunch break.',
    listed: 'A machine that hasn’t answered isn’t listed yet.',
  },
} satisfies typeof updatesTexts.vi & typeof updatesFirstTexts.vi
