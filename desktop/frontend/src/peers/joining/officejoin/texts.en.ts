import type { officeJoinTexts } from './texts'

export default {
  addMachine: {
    open: 'Add a machine',
    opening: 'Getting ready to connect…',
    typeCode: 'Open Vùng Xa on the new machine, and type the 20 letters and digits that it shows.',
    name: 'Name of the new machine',
    proposedName: 'Machine {{number}}',
    add: 'Add this machine',
    awaiting: 'Waiting for {{name}} to call…',
    notCalling:
      'If that takes long, press “The main machine doesn’t find this one?” on the new machine, and type this address: {{address}}',
    retype: 'Type the code again',
    otherWays: 'Other ways: a short code or a USB drive',
    notSharing:
      'The new machine will need a recovery sheet of its own. To add machines by one code, move to one sheet under Settings › Data keys.',
    signInShared: 'Officers sign in there with their shared passwords or their slips.',
    slip: 'You have no shared password yet. Sign in there as {{name}}, with this code as the password. It won’t be shown again.',
    onNew: 'On the new machine, open Vùng Xa, choose “Other ways”, and type this code:',
    address: 'If the new machine doesn’t find this one by itself, type its address too: {{address}}',
    until: 'The code is good until {{until}}.',
    compare: '{{name}} asks to join. Does it show these same four words?',
    waiting: 'Waiting until somebody presses “The same” on the new machine…',
    joined: '{{name}} has joined the office. The records are on their way; that takes some minutes.',
    who: 'Who will work at it?',
    code: 'Get a sign-in code',
    codeHow: 'Type this code on the sign-in page of {{machine}}. It is good once, until {{until}}.',
    again: 'Get a new code',
    done: 'Done',
    byStick: 'The new machine is elsewhere? Use a USB drive',
    byLine: 'Both are on one network: use the short code',
    stickHow:
      'On the new machine, open Vùng Xa, choose “Other ways”, then “Use a USB drive”. Bring that USB drive here, plug it in, and type the code that the new machine shows.',
    stickCode: 'Code on the new machine',
    stickTake: 'Add the machine by this USB drive',
    stickWorking: 'Writing the records on the USB drive… Don’t pull it out.',
    joinedStick:
      '{{name}} has joined the office. The records are on the USB drive: take it back to the new machine and plug it in.',
  },
} satisfies typeof officeJoinTexts.vi
