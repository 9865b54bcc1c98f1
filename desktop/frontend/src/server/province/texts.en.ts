import type { provinceFirstTexts } from './texts.first'
import type { provinceTexts } from './texts'

export default {
  settings: {
    lost: 'The communes’ machines',
    lostHint: 'Revoke lost machines, and see which offices have heard of it.',
  },
  invite: {
    title: 'Invite communes',
    about:
      'Each commune gets a printed letter with a code of its own. It keeps its machines, names and records; what it saved before goes up to the province too.',
    state: {
      uninvited: 'not invited',
      invited: 'invited, the code lasts until {{until}}',
      old: 'the code ended on {{until}}',
      waits: 'waits to be certified, from the machine “{{machine}}”',
      joined: 'joined on {{joined}}',
      'invited-anew': 'joined on {{joined}}; a new code lasts until {{until}}',
    },
    count: {
      all: 'All',
      uninvited: 'Not invited',
      invited: 'Invited',
      old: 'Old code',
      waits: 'Waiting',
      joined: 'Joined',
      forgotten: 'To take back',
    },
    forgotten: 'waits to be taken back after the server’s restore',
    review: 'Review',
    find: 'Find a commune',
    nothing: 'No communes.',
    address: 'Where communes call this server',
    addressHint: 'Preferably a DNS name; printed on the letters.',
    days: 'Codes last',
    unit: 'days',
    all: 'Invite communes that haven’t joined ({{n}}), and print',
    print: 'Print letters that still hold again ({{n}})',
    one: 'Invite',
    again: 'New code',
    refuse: 'Refuse, send a new code',
    letter: 'Print letter',
    file: 'Save as a file',
    lost: 'Lost machine…',
    copied: 'Another machine came with this code (times: {{n}}): it may have been copied.',
    firewall: 'The firewall has to let these ports in: {{ports}}.',
    thinPort: 'Optional: open {{port}}, so that communes with a slow link sync sooner.',
    waiting: 'Offices that wait to be certified: {{n}}',
    requests: 'Requests to join on the USB drive that is plugged in: {{n}}',
    waitingHow:
      'Type the passphrase of the province’s key once to certify all of them. If you doubt that it is the commune, call it first. For an hour after that, whoever joins is certified at once.',
    away: 'The province’s key isn’t on this machine: plug in the USB drive that holds it first.',
    passphrase: 'Passphrase of the province’s key',
    certify: 'Certify',
    admission: {
      on: {
        state:
          'Whoever is invited joins at once with the letter’s code. Only those who join a second time wait to be certified.',
        change: 'Turn admission off',
        effect: 'The admission key is revoked. Those who have joined stay, and new ones wait until you certify them.',
      },
      off: {
        state: 'Whoever asks to join waits until you certify them.',
        change: 'Turn admission on',
        effect:
          'Whoever joins for the first time with a valid letter is admitted at once, without your approval. Anybody who has a letter can use its code, so send the letters as confidential mail.',
      },
      heldHow:
        'The server has gone back in time, so their letters may have been used before. Ask each by telephone whether the machine is theirs, and then type the passphrase to certify all who wait.',
      waitingHow:
        'A second admission needs a person. Call them to make sure, and then type the passphrase once to certify all who wait.',
    },
    certified: 'Offices certified: {{n}}.',
    answers: 'Answers written on the USB drive: {{n}}. Send the drive back to the commune.',
    open: 'The province’s key is open until {{until}}: an invited commune is certified at once. After that, it waits for you.',
    lostTitle: 'Replace the lost machine of {{name}}',
    lostIntro: 'An office’s main machine holds the office’s key. If it is lost or broken:',
    lostBackup:
      'There is a backup: restore it on a new machine (vungxa restore). The key comes back with it, and no new code is needed. If the backup is older than the joining, the office types its old code again.',
    lostNew:
      'There is no backup: press the button below to print a letter with a new code. On a new machine the commune founds its office again and types that code. The province certifies the new key, and all records that had reached the province come back by themselves.',
    lostStill: 'A new code doesn’t shut the old machine out.',
    lostMake: 'Make a new code and print',
  },
  lost: {
    find: 'Find a machine or a commune',
    none: 'No commune has joined yet, so there are no machines here.',
    nothing: 'There is no such machine.',
    machine: 'Machine',
    certified: 'certified {{at}}',
    heardFrom: 'Last heard from',
    cut: 'Revoke…',
    title: 'Revoke {{name}}',
    effect:
      'From this moment the province takes nothing from this machine and sends it nothing. The office’s other machines refuse it too once they hear of it, over the network or by USB drive.',
    later:
      'What this machine saves from now on is kept apart at the office, on “Today”: somebody there looks at it, and saves again what is right.',
    forGood: 'This can’t be undone. If it is found, rescue its unsent work, remove its data, and add it as a new one.',
    submit: 'Revoke this machine',
    done: '{{machine}}, {{office}}, is revoked.',
    key: 'That machine held the office’s key. Press “Replace…” in the commune’s row under Needs attention, and don’t restore its backup.',
    was: 'Revoked {{at}} by {{by}}: {{reason}}',
    heard: 'Have heard of it: {{who}}.',
    waits: 'Not confirmed yet by: {{who}}. The notice and its confirmation travel by network or USB drive.',
    alone: 'The office has no other machine.',
    first: 'First revoke the lost machine',
  },
  replace: { was: 'Revoked {{at}}, by a signed notice that the office gave back after the server was restored' },
  atCentre: {
    invite: {
      title: 'Provinces',
      about:
        'Each province gets a printed letter with a code of its own. It keeps its key, communes and records; figures from before go up too.',
      find: 'Find a province',
      nothing: 'No provinces.',
      address: 'Where provinces call this server',
      all: 'Invite provinces that haven’t joined ({{n}}), and print',
      waiting: 'Provinces that wait to be certified: {{n}}',
      waitingHow:
        'Type the passphrase of the centre’s key once to certify all of them. If you doubt that it is the province, call it first. For an hour after that, whoever joins is certified at once.',
      away: 'The centre’s key isn’t on this machine: plug in the USB drive that holds it first.',
      passphrase: 'Passphrase of the centre’s key',
      certified: 'Provinces certified: {{n}}.',
      open: 'The centre’s key is open until {{until}}: an invited province is certified at once. After that, it waits for you.',
      lostIntro: 'If the province’s server is lost or broken:',
      lostBackup: 'The province restores it from a backup (vungxa restore). It connects again without a letter.',
      lostNew:
        'If it was revoked or doesn’t connect again, press the button below to print a letter with a new code, which the province types. Nothing is counted twice.',
    },
    settings: { lost: 'The provinces’ machines', lostHint: 'Revoke a province’s stolen server.' },
    lost: {
      find: 'Find a machine or a province',
      none: 'No province has joined, so there is no machine here.',
      effect:
        'All servers of this province are revoked with it, because they share a key. A server that is only broken needs no revocation.',
      later: 'What the province has sent stays. It and its communes go on as always.',
      forGood: 'This can’t be undone.',
      key: 'Send the province a new invitation, on the page Provinces.',
      alone: 'The province has no other machine in the centre.',
    },
  },
} satisfies typeof provinceTexts.vi & typeof provinceFirstTexts.vi
