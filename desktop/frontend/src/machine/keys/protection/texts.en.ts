import type { protectionFirstTexts } from './texts.first'
import type { protectionTexts } from './texts'

export default {
  settings: {
    keys: 'Data keys',
    keysHint: 'How this machine’s data is protected if the machine or its disk is stolen.',
    keywords: { keys: 'password, encryption, digital signatures, trusted certificates' },
    state: { unlocked: 'The key is on the same disk' },
  },
  care: {
    slot: 'Opened by',
    kind: {
      password: 'a password',
      'key-file': 'a key file',
      environment: 'the machine’s environment',
      none: 'a key on the same disk',
      unknown: 'unknown',
      damaged: 'damaged',
      'recovery-sheet': 'the recovery sheet',
      'office-sheet': 'the office’s recovery sheet',
      'shared-passwords': 'shared passwords and slips',
      province: 'the province’s key',
    },
    keysHow: 'Keys are changed on this machine’s command line: vungxa keys.',
  },
  replace: { bySheet: { open: 'Is the main machine broken or lost?' } },
  protect: {
    unprotected: 'Not for real data yet',
    demoHow: 'This is the demo. For real work, install the program as the manual describes, and start with new data.',
    what: 'Once it is protected, the machine needs an officer’s password after each start. You need a printer or a pen for the recovery sheet. Protection can’t be switched off again.',
    unattended: 'Must the machine start without a person?',
    atServer: 'Stop the program and run this command, which also makes a key for systemd.',
    withoutScreen: 'A machine without a screen can’t unlock itself. There, run one of these commands.',
    protect: 'Protect this machine',
    pause:
      'The machine encrypts all its data again, and everybody has to wait until it is done. A power cut loses nothing. You may have to sign in again.',
    working: 'Working, please wait…',
    converted: 'This machine is protected.',
    oldBackups:
      'Backups made before now are still unprotected: make a new one, and destroy the old ones. Each other machine has to be protected too.',
    failed: 'The machine couldn’t be protected. Its data is unchanged, and the new sheet opens nothing.',
    sheetOf: 'The current sheet was printed on {{day}}.',
    noSheet: 'This machine has no recovery sheet',
    provinceToo: 'If it is lost, the province can help too.',
    renew: 'Print a new recovery sheet',
    replaceSheet: 'Replace the old sheet with this one',
    renewed: 'The recovery sheet is replaced. Make a new backup, and then destroy the old sheet.',
    asked: {
      province: 'The province requires every machine to be protected, and this one isn’t.',
      office: 'Another of your machines is protected, and this one isn’t.',
      tellAdministrator: 'Please tell the administrator.',
    },
    checklist: {
      title: 'Ready for real data',
      count: '{{done}} of {{all}} done',
      done: 'Done',
      open: 'Open',
      doIt: 'Do it now',
      advised: 'Also recommended',
      entry: {
        office: 'The office’s name and its signer, for the slips',
        Thon: 'The hamlets',
        BoPhan: 'The departments',
        LinhVuc: 'The fields of work',
      },
    },
    holders: {
      title: 'Officers who can unlock this machine',
      officer: 'Officer',
      unlocks: 'Her password unlocks it',
      yes: 'Yes',
      afterSignIn: 'After her next sign-in',
      full: 'No, all places are taken',
      howAtProvince: 'Only administrators with a password here can unlock this server, up to {{max}} of them.',
      how: 'Up to {{max}} officers with a password here can unlock the machine. The others ask a colleague to do it first.',
    },
    sheet: {
      title: 'Recovery sheet',
      why: 'When nobody remembers a password, this sheet opens the machine’s data. Print it or copy it now: it won’t be shown again.',
      print: 'Print',
      printed: 'I have printed or copied it',
      keep: 'Anyone with this sheet and the machine or a backup can read everything. Keep it in the safe, not by the machine, and take no photo of it.',
      use: 'To use it, press “Use the recovery sheet” on the sign-in page, and type these 48 digits row by row.',
      signature: 'Printed on: ……………………    Kept by: ……………………………………',
      typeBack: 'Type the code back from the paper',
      howToType: 'It has only digits. Separate them as you like.',
      showAgain: 'Show the code again',
      back: 'Back',
    },
    locked: {
      title: 'This machine is locked',
      why: 'The program has just started. It doesn’t sync or make backups until someone signs in.',
      kept: 'What you were entering is still here. Don’t close the window: type your password to go on.',
      working: 'Unlocking…',
      failed: 'The machine is still locked',
    },
    recovery: {
      open: 'Use the recovery sheet',
      title: 'Use a recovery code',
      colleague:
        'It is easiest to have a colleague sign in first. If there is none, fetch this machine’s recovery sheet.',
      administrator:
        'An officer who has forgotten her password asks the administrator for a sign-in code. The sheet is needed only when the administrator has forgotten hers.',
      code: 'The code on the recovery sheet, or the one from the province',
      forgotten: 'Also reset the administrator’s password',
      officer: 'The administrator’s sign-in name',
      officerHint: 'Leave it empty for the first administrator. The audit log records this.',
      unlock: 'Unlock',
      reset: 'Reset the password',
      lost: 'Is the recovery sheet lost too?',
      askProvince: 'Send this request to the province’s administrator, and type the code that she gives you above.',
    },
    province: {
      title: 'Protection in the communes',
      count:
        '{{n}} of {{all}} {{all, plural(one: commune; other: communes)}} {{n, plural(one: has; other: have)}} protected every machine.',
      required:
        'The province requires protection. An unprotected machine reminds everyone who signs in, but keeps working.',
      notRequired: 'The province doesn’t require protection of its communes.',
      require: 'Require protection of all communes',
      withdraw: 'Withdraw the requirement',
    },
    answer: {
      title: 'Unlock a commune’s machine',
      when: 'This is for a commune that has lost all passwords and its recovery sheet. The machine’s sign-in page shows a request.',
      request: 'The commune’s request',
      submit: 'Make the recovery code',
      callBack:
        'The code below opens this machine. A thief can ask for it too, so call the commune’s leader back on a known number before you read it out.',
      revoked:
        'This machine was reported lost. Read the code out only if the commune’s leader confirms that they hold the machine or its backup.',
    },
  },
  officeSheet: {
    title: 'The office’s recovery sheet',
    moveTitle: 'One recovery sheet and one password',
    moveWhy:
      'Each machine now has its own recovery sheet and passwords. After the move, one sheet serves all machines, each officer has one password for the ordinary PCs, and a machine is added by typing one code. Passwords and the other machines’ own sheets keep working. The move can’t be undone.',
    notMoved:
      'The office hasn’t moved, so keep each machine’s present sheet. A sheet that was printed for an interrupted move opens nothing.',
    earlier:
      'Any earlier sheet of this machine opens only older backups. Another machine’s own sheet still opens that machine.',
    keepBoth:
      'Don’t destroy the old sheet yet. If the power fails, keep both, and open this page again to see which one holds.',
    move: 'Move to one sheet',
    use: 'Use this sheet for the whole office',
    paper: 'This sheet serves all machines of the office, but is typed only on the main machine.',
    moved: 'The office has one recovery sheet now. Make a new backup of this machine, and then destroy its old sheet.',
    toSlips: 'Next: print the officers’ sign-in slips',
    renewed:
      'The recovery sheet is replaced. Keep the old one until every machine takes the new one and has a new backup.',
    ofMain: 'The current sheet was printed on {{day}}. Type it only on this main machine.',
    ofPC: 'This machine takes the office’s sheet of {{day}}. Never type that sheet here: the main machine makes a code for this one when you need it.',
    outdated:
      'This main machine’s sheet isn’t the one that the other machines take, for example because it was restored or replaced. Print a new one.',
    visited:
      'This page is open on another machine, so it neither shows nor takes the recovery sheet. Go to the main machine itself, or run vungxa sheet there.',
    machines: 'Each machine’s recovery sheet',
    takes: 'The sheet that opens it',
    current: 'The current sheet',
    former: 'A former sheet, of {{day}}',
    none: 'No sheet of the office yet',
    afterSync: 'It follows by itself once it is protected, updated and synced.',
    confirmThere: 'It is marked, so confirm the sheet at that machine itself, under Settings › Data keys.',
    keepFormer: 'Keep a machine’s former or own sheet until it takes the current one.',
    answer: 'Get a code for another machine',
    typeSheet: 'The code on the office’s recovery sheet',
    byRequest: 'Is it for a backup, or has a code failed?',
    request: 'The request that the machine shows',
    lostName: '{{name}} (reported lost)',
    lostWarning: 'This machine was reported lost. Don’t read the code out to anyone whom you don’t know.',
    codeOf: 'The code for {{name}}',
    codeHow:
      'On that machine’s sign-in page, press “Forgotten your password?” and type this code. It only unlocks that machine, and only once. If it fails, go back and add the request that is shown there.',
    confirmWhy:
      'The main machine printed a recovery sheet for the office on {{day}}. Whoever holds it could open this machine and its restricted records too. Confirm only if a leader knows that it is in the safe. The leaders will be told.',
    confirm: 'Let that sheet open this machine',
    noSheetNeeded: 'This machine needs no recovery sheet of its own, because the office has one.',
    recovery: {
      open: 'Forgotten your password?',
      never: 'Don’t type the office’s recovery sheet here.',
      locked:
        'It is easiest to have a colleague sign in first. If there is none, an administrator gets a code for this machine on the main one, under Settings › Data keys.',
      unlocked: 'Ask an administrator for a new slip or sign-in code from the main machine.',
      code: 'The code from the main machine or the province',
      orOwn: 'This machine’s own sheet still works.',
      byProvince: 'The code is the province’s: also reset the administrator’s password',
      request: 'Does the main machine need the request?',
      requestHow: 'This machine takes the sheet of {{day}}. Type this request on the main machine too.',
    },
  },
  slips: { unlock: 'Every officer with a shared password or an unused slip can unlock this machine.' },
} satisfies typeof protectionTexts.vi & typeof protectionFirstTexts.vi
