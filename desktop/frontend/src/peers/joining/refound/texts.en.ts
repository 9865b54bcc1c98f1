import type { refoundTexts } from './texts'

export default {
  replace: {
    refound: {
      open: 'Make this PC the main machine…',
      submit: 'Found the new office',
      founded: 'This PC is now the main machine. Go on with the steps below.',
      others: 'First let these PCs sync with this one, since what only they hold stays behind: {{names}}.',
      readers:
        'This PC can’t read the restricted records, and after this step no machine of the new office can. Do it on {{names}}, if you still have that. Otherwise keep its backups and the old recovery sheet, from which they can be taken out.',
      lose: 'Go on without the restricted records',
      forGood: 'This can’t be undone.',
      password: 'Afterwards you choose a password for this machine, which must differ from your shared one.',
      onlyOne: 'Found again on one PC only. If another has done it already, add this PC there as a new machine.',
    },
    bySheet: {
      title: 'Found the office again on this PC',
      when: 'Do this only if the main machine can’t be restored from a backup, and no administrator can sign in on another machine. One who can uses Settings › Machines, and needs no sheet.',
      locked:
        'Choose a marked PC, if one is left. If a colleague can unlock this one, have her do that first: it then says whether it is the right one.',
      unlocked: 'The PC is unlocked. The office hasn’t been founded again yet, so read this before you go on.',
      learns: 'This PC will learn the office’s recovery sheet',
      opensAll:
        'That sheet opens all old disks and backups of the office, with the restricted records on them, and whoever controls this PC can record it. The leaders will be told.',
      trust: 'I understand, and I trust this PC',
      type: 'The code on the office’s recovery sheet of {{day}}',
      afterwards:
        'Afterwards you choose the administrator’s password for this machine. Then print new slips, choose a place for backups, and add the other PCs again.',
    },
  },
  protect: { sheet: { next: 'Continue' } },
} satisfies typeof refoundTexts.vi
