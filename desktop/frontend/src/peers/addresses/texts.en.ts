import type { addressesFirstTexts } from './texts.first'
import type { addressesTexts } from './texts'

export default {
  settings: {
    addresses: 'Server address',
    addressesHint: 'Where this server is reached. To move it, announce the new address before you give up the old one.',
  },
  addresses: {
    field: 'Addresses, one on each line',
    fieldHint: 'https://name (a reverse proxy), name, or name:port. Up to four; the first is printed on invitations.',
    announce: 'Send to the communes',
    useName: 'A DNS name is better than an IP address: moving the server then takes one change in DNS.',
    unset: 'Nobody has set this address yet. Check that it can be reached from outside.',
    thinPort: 'Optional: open UDP port {{port}}, so that communes with a slow link sync sooner.',
    since:
      'Announced at {{at}}: {{learned}} of {{all}} {{all, plural(one: commune; other: communes)}} ' +
      '{{learned, plural(one: has; other: have)}} learned it, and ' +
      '{{reached}} {{reached, plural(one: has; other: have)}} connected to it.',
    behind:
      'Keep the old address until all communes have learned the new one. If it is gone, ' +
      'send them a USB drive as usual, or ask them to enter the new address under Settings › Join the province.',
    communes: 'Which communes have learned the address',
    commune: 'Commune',
    state: 'State',
    states: {
      queued: 'Not confirmed',
      arrived: 'Arrived, not applied',
      learned: 'Has learned it',
      reached: 'Has connected to it',
    },
    older: 'If this lasts, the office may need a newer program.',
  },
  atCentre: {
    addresses: {
      behind:
        'Keep the old address until all provinces have learned the new one, ' +
        'or ask them to enter it under Settings › The centre.',
      older: 'If this lasts, the province may need a newer program.',
    },
  },
} satisfies typeof addressesTexts.vi & typeof addressesFirstTexts.vi
