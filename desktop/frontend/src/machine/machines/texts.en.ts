import type { machinesFirstTexts } from './texts.first'
import type { machinesTexts } from './texts'

export default {
  kpi: { lastHeard: 'Last heard from', neverHeard: 'never heard from', self: 'this machine' },
  attendance: { unheard: 'Unheard for longer than usual', notInUse: 'Not in use' },
  settings: {
    machines: 'Machines',
    machinesHint: 'The office’s machines, when each last connected, and the digit that begins its numbers.',
    keywords: { machines: 'add, firewall' },
  },
  care: {
    firstDigit: 'First digit',
    digit: 'Digit of {{name}}',
    noDigit: 'None',
    digitHow: 'A machine’s dossier numbers begin with its digit. One without a digit gives temporary codes.',
    openPage: 'Open its page',
    lost: 'Revoked {{at}}',
    lostWhy: 'Revoked {{at}}: {{reason}}',
  },
  block: { was: 'Blocked {{at}}', wasWhy: 'Blocked {{at}}: {{reason}}' },
} satisfies typeof machinesTexts.vi & typeof machinesFirstTexts.vi
