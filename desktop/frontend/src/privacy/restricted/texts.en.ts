import type { restrictedFirstTexts } from './texts.first'
import type { restrictedTexts } from './texts'

export default {
  links: { secretHint: 'Only leaders, who entered it and those who work on it can see this.' },
  settings: {
    restricted: 'Machines for restricted records',
    restrictedHint: 'Which machines may read denunciations and other restricted records.',
  },
  restricted: {
    machine: 'Machine',
    thisMachine: '{{name}} (this machine)',
    reads: 'Restricted records',
    actions: 'Actions',
    everything: 'Can read them, since nothing is encrypted',
    marked: 'Can read them',
    someKeys: 'Marked, and waiting for the keys of older records',
    unmarked: 'Can’t read them',
    mark: 'Mark…',
    confirm: 'Grant the keys…',
    unmark: 'Unmark…',
    markTitle: 'Mark {{name}}',
    markSubmit: 'Mark this machine',
    markEffect:
      'Whoever holds this machine will be able to read all restricted records, older ones too. So will whoever can open an earlier backup of it. Choose only a leader’s machine, or one in a locked room. The leaders will be told.',
    markFirst:
      'This turns encryption on for good. The other machines won’t read restricted records, and nobody can search them by name or text.',
    markProvince: 'This machine will get the keys to all restricted records of its commune. Call its leader first.',
    unmarkTitle: 'Unmark {{name}}',
    unmarkSubmit: 'Unmark',
    unmarkEffect:
      'This machine can’t read what the others write once they have synced. Whoever holds it may have copied what it could read before. The leaders will be told.',
    which: 'Which machine will read denunciations?',
    choice: { main: 'This main machine', both: 'Both this machine and the new one', new: 'Only the new machine' },
    choiceHint: {
      main: 'If the new machine is for the counter or for another officer.',
      both: 'If the new machine is a leader’s. Should one break, the other still has the key.',
      new: 'If the new machine is a leader’s, and many use this one. The province keeps a spare key.',
    },
    choiceEffect:
      'The other machines can take a complaint down, but can’t read its sender, text or files afterwards. Leaders read and assign it at a chosen machine, and find it by its number. You can change machines later, but you can’t turn encryption off.',
    choiceCost: 'A chosen machine takes no shared password or slip. Whoever works there needs a separate password.',
    goOn: 'Continue',
    mainMarked:
      'This machine now reads denunciations. Whoever has no separate password here needs a sign-in code. Codes for others are under Settings › Officers.',
    off: 'No machine is marked',
    offHint:
      'Restricted records are hidden only on the page. They lie on every machine, so whoever holds one has ways to read them.',
    lost: 'No marked machine is left',
    lostHint:
      'Mark another machine. The keys of older records come from the province, or are in the lost machine’s backup.',
    alone: 'Only {{name}} holds the key',
    aloneHint:
      'If that machine breaks or is lost without a backup, nobody can read these records again. Back it up every day, and mark a second machine or join the province.',
    keysDue:
      'A waiting machine gets its keys when another marked machine syncs. If the one that held them is lost, ask the province’s administrator to grant them.',
    province: 'The province’s server holds the keys too, and can grant them again if the marked machines are lost.',
    regrant: 'New keys for restricted records',
    noOffice: 'No commune needs its keys again. One appears here once all its marked machines are revoked.',
    exposed: 'Restricted records that this machine still holds unencrypted: {{count}}',
    exposedHint: 'A marked machine encrypts them once it has received them and their files.',
    waiting: 'Machines that haven’t confirmed erasing the unencrypted version',
    waitingHint: 'Each erases it when it next syncs. One with an older program does so only after an update.',
    waitingLost: '{{name}} (lost, so no order reaches it)',
    waitingProgram: '{{name}} (runs version {{program}})',
    locked: 'Encrypted: this machine can’t read it',
    lockedHint: 'Leaders get complaints only at a marked machine. To read or change this, work on its page:',
    lockedNoKey: 'This machine hasn’t received the record’s key.',
    encrypted:
      'What is written here is encrypted to the marked machines and the province. If a machine stored this record before it knew of the restriction, somebody may have read or printed its text and files.',
    ask: 'The office has no machine that is marked for denunciations.',
    askOpen: 'Choose one',
    askAdministrator: 'Choose one, and ask an administrator to mark it.',
    stateOff: 'No machine is marked',
  },
  slips: {
    marked: {
      before:
        'A marked machine takes no shared password or slip. Whoever works there needs a sign-in code, to set a password of that machine.',
      title: '{{name}} is marked',
      next: 'Have a leader use her code there before that machine is switched off. While nobody has a password of its own, only the recovery sheet unlocks it. Codes for others are under Settings › Officers.',
    },
  },
} satisfies typeof restrictedTexts.vi & typeof restrictedFirstTexts.vi
