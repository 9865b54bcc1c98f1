import type { replaceTexts } from './texts'

export default {
  block: { done: '{{name}} is blocked. Sync the other machines now, so that they refuse it too.' },
  replace: {
    title: 'Replace {{name}}',
    stolen: { ask: 'Is the machine broken or stolen?', no: 'Broken, and still in the office', yes: 'Lost or stolen' },
    backup: { ask: 'Is there a backup of it that you can open?', no: 'There is no backup', yes: 'There is a backup' },
    survivor: { ask: 'Does another machine of the office still work?', no: 'None is left', yes: 'Another one works' },
    revoked: 'This machine is revoked, so don’t restore it for work: nobody would take its saves.',
    call: 'The province does this. Call the administrator of {{province}}.',
    unencrypted:
      'The ZIP file isn’t encrypted, and includes restricted records. Lock it away, and delete it after use.',
    program:
      'On a PC, type %LOCALAPPDATA%\\Programs\\VungXa\\vungxa-node.exe (Windows) or /usr/lib/vungxa/vungxa-node (Linux) in place of vungxa.',
    command: {
      restore: 'vungxa restore --from BACKUP_FOLDER --dir DATA_DIRECTORY',
      rescueBackup: 'vungxa restore --for-rescue --from BACKUP_FOLDER --dir SPARE_DIRECTORY',
      rescue: 'vungxa rescue work.zip --restricted --dir DIRECTORY',
      rescueRestored: 'vungxa rescue work.zip --restricted --dir SPARE_DIRECTORY',
      moveAll: 'vungxa rescue records.zip --all --restricted --dir SPARE_DIRECTORY',
    },
    step: {
      revoke: 'Shut the old machine out now, so that whoever has it can neither get nor change anything.',
      passwords:
        'Have everyone choose a new password: print new slips under Settings › Officers. In an office without shared passwords, each of them presses “Change password” on every machine that she uses.',
      keep: 'Don’t revoke the old machine, and never start it again. The restored one has its identity, and would be revoked with it.',
      restore:
        'Install Vùng Xa on the new machine, but don’t found an office. Restore with this command, and start Vùng Xa. If the old machine wasn’t protected, add --identity with the recovery key’s file. On a box with a menu, choose “Restore a backup”.',
      rejoin: 'If the backup is from before the office joined, type the old code under Settings › Join the province.',
      letter: 'The province prints a letter with a new code, and sends it to the commune.',
      found: 'Install Vùng Xa on the new machine, and type the letter on its first page. Don’t restore a backup.',
      certify:
        'The province presses “Certify” under Invite communes. The records then come back by themselves, and the office’s other machines find the new one on their network.',
      officers:
        'Under Settings › Officers, print new slips, so that everyone chooses a new password. If the old machine could read restricted records, mark the new one and ask the province for the keys.',
      rescue:
        'If you have the old machine’s data, on itself or in a restored copy, take the unsent work out with this command. Look through each workbook, import it on the new machine, and attach the files again. Then remove the archive and that directory.',
      retire:
        'Last, when the other machines have sent everything, take the old machine out of the office. The new one may have the same name: on the province’s page, the old one is the one that was certified earlier.',
      add: 'On the main machine, open Settings › Machines, press “Add a machine”, and type the code that the new one shows. The records are copied to it.',
      foundAlone:
        'Install Vùng Xa on the new machine and found a new office, without restoring. Enter the officers, hamlets and settings again.',
      moveAll:
        'Take all records out of the backup with these commands. Import each workbook on the new machine, and attach the files again. The history of changes doesn’t move. Book any refunds again from refunds.xlsx.',
      nothingLeft: 'The old records are nowhere else. Enter them again from paper, or from earlier exports.',
      addAgain:
        'On each other PC, close Vùng Xa and rename its data directory. Then start it, and add it as a new machine. Until then it syncs with nobody here, and still trusts the old machine.',
      finish:
        'Under Settings › Backup, check that the new machine makes daily backups. A protected box needs a new key of its own.',
      unsent:
        'Bring back work that hadn’t reached the province. On the other machines it waits on “Today”. From a backup, take it out with these commands, and import the workbooks on the new machine.',
      refound:
        'Make one of the remaining PCs the main machine, in a new office with all its records, files and officers. The old machine and its key no longer count there.',
    },
  },
} satisfies typeof replaceTexts.vi
