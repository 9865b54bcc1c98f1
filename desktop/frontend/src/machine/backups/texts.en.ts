import type { backupsFirstTexts } from './texts.first'
import type { backupsTexts } from './texts'

export default {
  settings: {
    backup: 'Backup',
    backupHint: 'A backup restores this machine when it breaks or is lost.',
    keywords: { backup: 'USB, recovery key' },
    state: { noBackup: 'No backup yet' },
  },
  care: {
    state: 'State',
    last: 'Newest backup: {{at}}, in {{to}}.',
    noneYet: 'There is no backup yet.',
    plug: 'Plug in a USB drive or a disk, then press the button that appears here.',
    to: 'Back up to {{place}}',
    working: 'Backing up… You can work meanwhile.',
    made: 'Backed up.',
    sameDisk: 'It lies on this machine’s own disk: if that breaks, both are lost.',
    recovery: 'Recovery key',
    recoveryHow:
      'Copy or print this key and keep it elsewhere. Without it nobody can open the backup once the machine is gone. It is shown only once.',
    print: 'Print the key',
    unread: 'Damaged, and so not in the backup:',
  },
  daily: {
    title: 'Daily backups',
    none: 'This machine makes no daily backups. Plug in a USB drive and choose it, or name a folder on another disk.',
    how: 'One a day, at 2:00 or as soon as the machine and the drive are there. Each is read back, and {{keep}} are kept.',
    to: 'Back up daily to {{place}}',
    path: 'Folder on another disk',
    pathHint: 'Its whole path, such as E:\\ or /mnt/backups',
    add: 'Add this place',
    now: 'Run now',
    newKey: 'Issue another recovery key',
    place: 'Place',
    newest: 'Newest good backup',
    notYet: 'None yet',
    running: 'Backing up',
    absent: 'Not connected',
    failed: 'Failed',
    good: 'Read back',
    stop: 'Stop',
    stopTitle: 'Stop daily backups',
    stopHow: 'This machine will no longer back up to {{place}}. The backups that are there stay.',
    byHand: 'A single backup',
  },
  files: {
    carried:
      'Attachments that are lost or damaged here, and were taken from an older backup: {{n}}. Leave the drive connected to get them back.',
  },
} satisfies typeof backupsTexts.vi & typeof backupsFirstTexts.vi
