import type { diagnosticsFirstTexts } from './texts.first'
import type { diagnosticsTexts } from './texts'

export default {
  header: {
    unsent: 'Not yet at the province',
    unsentNoneHint: 'The province has received everything that is saved on this machine.',
    unsentHint:
      'The province hasn’t confirmed these saves yet. They are kept on this machine, and are sent as soon as possible.',
    oldest: 'oldest unsent: {{age}}',
    carriedBy: 'On the way, not arrived: {{who}}.',
  },
  checking: { title: 'The data is being checked: {{done}} %', left: '{{left}} of {{total}} MB left; work as usual' },
  protection: {
    damaged: 'The key file is damaged: tell the administrator.',
    rotating: 'A change of the data key is unfinished.',
  },
  view: {
    kpi: 'Figures are being recomputed (records done: {{done}})',
    search: 'The search index is being rebuilt (records done: {{done}})',
    unread: '{{count}} damaged {{count, plural(one: record is; other: records are)}} not in the figures.',
  },
  line: { down: 'not connected', cut: 'cut (demo)', lost: 'the machine was revoked', refuses: 'refuses this machine' },
  demo: {
    title: 'Demo: cut and restore connections',
    explain:
      'Cut a connection to see that work goes on: saving still works, the unsent count grows, and everything goes out by itself when the connection is back.',
    cut: 'Cut the connection',
    restore: 'Restore the connection',
    line: 'Connection to',
    state: 'State',
    action: 'Action',
  },
  machine: {
    title: 'This machine',
    lines: 'Connections',
    alone: 'This machine isn’t connected to any other. Everything is saved here all the same.',
    keeping: 'Data safety',
    protect: 'Protect this machine',
    health: 'Health',
    check: 'Check this machine',
    checking: 'Trying the network and comparing clocks. This can take 20 seconds.',
    checked: 'Checked at {{at}}.',
    noProblem: 'No problem is known. Press “Check this machine” to try the network and the clock too.',
    unchecked: 'Press “Check this machine” to try the network and the clock too.',
    result: { ok: 'OK', note: 'Note', warning: 'Warning', failed: 'Failed' },
    detail: 'Technical detail',
    facts: 'About this machine',
    device: 'Machine’s code',
    version: 'Version',
    disk: 'Disk',
    room: '{{free}} free of {{total}}',
    backup: 'Backup',
    noBackup: 'none',
    unsentRefused: 'These won’t be sent while this machine is refused. They are safe on it; call the administrator.',
  },
  other: {
    machine: 'This machine',
    machineHint: 'Connections and data safety',
    demo: 'Demo',
    demoHint: 'Cut and restore connections',
  },
  mainAway: {
    none: 'This PC can’t call the province itself, so saves wait for the main machine or go by USB drive.',
    whoUnlocks:
      'Ask someone who has a password of the main machine to unlock it there; a shared password doesn’t. If they are all away, an administrator uses the recovery sheet.',
    check: 'If you are at the office, check that the main machine is on and has a network.',
    goOn: 'You can go on working on this PC.',
  },
} satisfies typeof diagnosticsTexts.vi & typeof diagnosticsFirstTexts.vi
