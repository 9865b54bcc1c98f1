import type { lookupFirstTexts } from './texts.first'
import type { lookupTexts } from './texts'

export default {
  settings: {
    public: 'The citizens’ page',
    publicHint: 'Citizens scan their slip to learn whether a dossier is ready. That page shows no name or procedure.',
  },
  publicSide: {
    off: 'Off on this server',
    failed: 'On, but its port can’t be opened',
    promised: 'The communes still print the address below on their slips.',
    field: 'The address on slips',
    fieldHint: 'Keep it short, and try it on a phone before you send it. If it is empty, slips have no look-up code.',
    keepOld: 'Slips that were handed out name {{address}}. Keep that working until their dossiers are finished.',
    open: 'Open the look-up page',
    learned:
      '{{learned}} of {{all}} {{all, plural(one: commune; other: communes)}} {{learned, plural(one: prints; other: print)}} this address',
    ended:
      '{{learned}} of {{all}} {{all, plural(one: commune; other: communes)}} {{learned, plural(one: has; other: have)}} stopped printing look-up codes',
    behind: 'The others get it at their next sync, or by USB drive.',
    older: 'If it doesn’t confirm soon, its program needs an update.',
    communes: 'Communes and the look-up address',
    states: { queued: 'Not received', arrived: 'Received, not confirmed', answered: 'Applied' },
  },
} satisfies typeof lookupTexts.vi & typeof lookupFirstTexts.vi
