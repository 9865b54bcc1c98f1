import type { signInTexts } from './texts'

export default {
  enter: {
    arriving: 'The office’s records are coming: {{percent}} %',
    arrivingHow:
      'The office’s machine has to be on, or the USB drive from there plugged in here. Sign in with a shared password, a slip or a code from there; you can start to work at once.',
  },
  settings: {
    signin: 'Passwords and signing in',
    signinHint: 'When a screen locks, who has a password on this machine, and the second factor.',
  },
  block: { revoked: 'This machine is revoked' },
  replace: {
    trapped: 'To get the office working again without losing unsent work:',
    trappedPC: 'This isn’t the main machine. Take its unsent work out, and then add it again as a new machine:',
  },
  signIn: {
    title: 'Sign in',
    officer: 'Officer',
    name: 'Full name or sign-in name',
    password: 'Password',
    submit: 'Sign in',
    working: 'Signing in…',
    withCode: 'Using the one-time code…',
    codeFailed: 'The one-time code can’t be used. Ask an administrator for a new one, or sign in with a password.',
    failed: 'Not signed in',
    expired: 'The session has ended. Sign in again to go on.',
    expiredKeep:
      'The session has ended. Sign in again to go on; what you were entering is kept if the same officer signs in again.',
    noOfficers: 'No officer is known on this machine. Open it with the one-time link that the program prints.',
    hint: 'No password, or forgotten? Ask an administrator. Type a slip’s code as the password, and a sign-in code below.',
    hintKeep:
      'Password forgotten? Ask an administrator for a code or a link, and paste it below; opening it in this tab would lose what you were entering.',
    codeLabel: 'Sign-in code or link',
    useCode: 'Use code',
    signedOut: 'Signed out.',
    locked: 'The screen is locked.',
    lockedKeep: 'The screen is locked. What you were typing is still there.',
  },
  password: {
    offerTitle: 'Set a password for the next time',
    offer: 'With a password you won’t need a code next time.',
    changeTitle: 'Change password',
    current: 'Current password',
    next: 'New password',
    again: 'New password again',
    rule: 'At least {{min}} characters. A sentence that is easy to remember beats a hard word.',
    short: 'At least {{min}} characters are needed.',
    different: 'The two entries differ.',
    save: 'Set password',
    later: 'Later',
    done: 'The password was set.',
  },
  steps: {
    password: 'Set a password',
    passwordByCode: 'You signed in by a one-time code. Set a password before you start work.',
    passwordCommon: 'Your password is too easy to guess. Set another one before you start work.',
    passwordBySlip: 'Set your shared password. It works on each of the office’s ordinary PCs once that has synced.',
    passwordReused:
      'Your password of this machine is also your shared one, but this machine needs one of its own. Set another for this machine. The shared one stays as it is.',
    second_factor: 'Second factor',
    enrol: 'Set up the second factor',
  },
  secondPassword: {
    onlyHere: 'This password works only on this machine. On another, such as a laptop, you need a second one.',
    how: {
      officer: 'If you have none, ask an administrator for a slip or a sign-in code.',
      administrator: 'If you have none, get a slip or a sign-in code under Settings › Officers.',
    },
    own: {
      officer:
        'Unlocking the main machine, or using one that reads restricted records, takes a different password. If you need one, ask an administrator for that machine’s sign-in code.',
      administrator:
        'On the main machine, or one that reads restricted records, you need a different password. If you have none, ask for a sign-in code from the main machine.',
    },
    lacking: 'You haven’t set a shared password for the other PCs',
    slip: {
      officer: 'Ask an administrator for a slip and use it there now, before anything is urgent.',
      administrator:
        'Print a slip under Settings › Officers on the main machine, and use it on another PC now, before anything is urgent.',
    },
  },
  whichPassword: {
    shared: 'You are changing your shared password for the ordinary PCs. Each takes the old one until it has synced.',
    own: 'You are changing your password of this machine alone. It must differ from your shared one.',
    drafts:
      'Your drafts of petitions, letters, tasks and outgoing documents on other machines are encrypted with your present password, and won’t open after the change. Finish them first. Those on this machine are kept.',
    ownAtPC:
      'You are changing your password of this machine alone. To set or change the shared one, sign in with your slip or with that password.',
    several:
      'Your shared password was changed on machines that were apart, so {{count}} passwords work now. Change it again to leave one.',
    behind:
      'These machines may still take an older password of yours: {{names}}. They haven’t synced, aren’t updated or protected, or you haven’t used the shared password there yet.',
  },
  factor: {
    code: 'The app’s code, or a printed code',
    lost: 'Lost your phone? Type one of your printed codes. Without those, ask another administrator for a sign-in code, or use the recovery sheet.',
    why: 'Besides a password, an administrator needs a code from an authenticator app on a phone. Install such an app; it needs no connection.',
    whyAgain: 'When you have finished, the old phone’s codes and the old printed codes stop working.',
    scan: 'In the authenticator app, scan this picture or type the letters beside it.',
    picture: 'QR code for the authenticator app',
    appCode: 'The six digits that the app shows',
    printed:
      'Printed codes, issued at {{machine}}. Each stands in for the phone once. Keep them apart from it; they are shown only now.',
    print: 'Print',
    kept: 'I have printed or copied these codes',
    next: 'Continue',
  },
  notices: { title: 'Unread notices', read_one: 'Mark as read', read_other: 'Mark {{count}} as read' },
  signInRules: {
    state: 'Locks after {{minutes}} {{minutes, plural(one: minute; other: minutes)}}',
    off: 'This machine isn’t protected, so the rules below don’t apply to it yet.',
    protect: 'Protect it',
    change: 'Change',
    idleTitle: 'Locking the screen',
    idle: 'Minutes without an action',
    idleHint:
      'This holds on all of the office’s protected machines. What was being typed is there after signing in again.',
    idleRange: 'Enter a number from {{min}} to {{max}}.',
    saved: 'Saved.',
    passwords: 'Passwords on this machine',
    allHavePassword: 'Every officer has set a password.',
    withoutPassword: '{{n}} {{n, plural(one: officer has; other: officers have)}} no password',
    needCode: 'They need a slip or a sign-in code to work on this machine.',
    toCodes: 'Issue codes under Officers',
    printedLeft_one: 'You have {{count}} printed code left for this server.',
    printedLeft_other: 'You have {{count}} printed codes left for this server.',
    withoutFactor: 'These must set it up at their next sign-in: {{names}}.',
    stale: 'The server has gone back in time, so printed codes that you had used may work again.',
    renewStale: 'Renew your printed codes',
    renew: 'Change phones or get new printed codes',
  },
} satisfies typeof signInTexts.vi
