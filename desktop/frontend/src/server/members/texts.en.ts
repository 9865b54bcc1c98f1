import type { membersFirstTexts } from './texts.first'
import type { membersTexts } from './texts'

export default {
  settings: {
    members: 'The province’s servers',
    membersHint:
      'With three machines, one may fail and offices still send. Here are the steps for when servers are lost.',
    state: { check: 'Needs checking' },
  },
  members: {
    machine: 'Server',
    here: 'this machine',
    state: 'State',
    lines: 'Offices’ machines',
    program: 'Program',
    states: {
      leads: 'Leads',
      serves: 'Serves',
      waits: 'Waits for the others',
      filling: 'Fetching its data',
      full: 'Disk is full or failing',
      away: 'Doesn’t answer',
      joins: 'Being added',
      leaves: 'Being removed',
    },
    group: {
      alone: 'The province has one server. When it fails, offices go on working but can’t send.',
      whole: 'All servers are working.',
      changing: 'A server is being added or removed. Switch none off.',
      short: 'A server isn’t working. The others serve the offices.',
      full: 'A disk is full or failing, so nothing is taken. Make room or have it checked. Work resumes by itself.',
      lost: 'This machine reaches no majority, so it takes nothing. Offices keep what they save.',
      removed: 'This machine is no longer one of the province’s servers. Stop it, and remove its directory.',
    },
    last: 'If one more fails, the province takes nothing.',
    differ: 'The servers run different versions. Update one after the other.',
    toCentre: 'Type a new code',
    it: 'it',
    since:
      'If the machine is from a backup, or was away for a while: repeat the invitations and the revocations of machines and tokens since then. Backups hold no tokens and no releases.',
    folder: 'DIRECTORY',
    name: 'NAME',
    code: 'CODE',
    backups: 'BACKUPS',
    key: 'RECOVERY_KEY',
    add: {
      title: 'Add a server',
      code: 'On this machine, get a code. The command asks for the passphrase of the province’s key.',
      join: 'On the new machine, type that code.',
      run: 'Run the new machine. It fetches the data, and offices learn its address. Go on to three: two are no safer than one.',
      password: 'Sign in there with your usual password. The members share passwords once all of them are updated.',
    },
    replace: {
      title: 'If a member isn’t at work',
      back: 'Start it, mend its connection, or make room on its disk. It fetches what it lacks.',
      remove: 'If {{name}} is gone for good, remove it, and then add a new one.',
    },
    recover: {
      title: 'If most members are gone',
      back: 'First try to bring the others back, and open this page there: perhaps only this machine is disconnected.',
      off: 'If they are gone for good, make sure that none of them starts again.',
      alone: 'Go on with this machine alone. The command asks for the passphrase of the province’s key.',
      again: 'Offices send again what this machine lacks. Then add members until there are three.',
    },
    restore: {
      title: 'If all members are gone',
      from: 'Restore the newest backup of a member, on a machine that has its old address.',
      run: 'Run it, and open this page there.',
      alone:
        'If that page says that it reaches no majority, go on with that machine alone. Offices send their records again.',
    },
  },
  atCentre: {
    settings: {
      members: 'The centre’s servers',
      membersHint:
        'With three servers, provinces go on sending when one fails. This page has the steps for a lost one.',
    },
  },
} satisfies typeof membersTexts.vi & typeof membersFirstTexts.vi
