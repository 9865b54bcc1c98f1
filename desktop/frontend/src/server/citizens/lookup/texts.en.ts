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
    phones: {
      name: 'Forms from hamlets’ phones',
      on: 'On',
      off: 'Off',
      noAddress: 'Communes can’t print a hamlet’s QR slip until there is an address above.',
      keepOld:
        'Hamlets’ phones also send only to the old address. Keep it until they have sent all forms and scanned a new slip.',
      turnOn: 'Switch on',
      turnOnHint:
        'Communes print QR slips for the heads of hamlets. Their forms and photos, with citizens’ names, then pass through the public side and are stored on the province’s server.',
      turnOff: 'Switch off',
      turnOffHint:
        'Hamlets can then send nothing, not even a danger. Unsent forms stay on their phones until you switch this on again.',
    },
    states: { queued: 'Not received', arrived: 'Received, not confirmed', answered: 'Applied' },
  },
} satisfies typeof lookupTexts.vi & typeof lookupFirstTexts.vi
