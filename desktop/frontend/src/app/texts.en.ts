import type { appTexts } from './texts'

export default {
  app: {
    skip: 'Skip to the main content',
    menu: 'Sections',
    unfold: 'More',
    other: 'Other registers',
    readOnly: 'View only',
    broken: 'The page met an unexpected error',
    brokenHint:
      'What was saved is not affected. Reload the page to go on; if it happens again, tell your administrator this line:',
  },
  header: {
    officer: 'Officer',
    signOut: 'Sign out',
    changeOfficer: 'Change officer',
    lock: 'Lock',
    setPassword: 'Set a password',
    changePassword: 'Change password',
  },
  unflushed: {
    title: 'Do not use this copy of the program for real records',
    advice:
      'It does not write to the disk at once, so a power cut can destroy saved records. Ask for an official version to be installed.',
  },
  damage: {
    title: 'The data on this machine is damaged in {{count}} {{count, plural(one: place; other: places)}}',
    known: 'Nothing else is affected. Tell the administrator; the page This machine says what to do.',
    readOnly: 'Records can only be read for now. Tell the administrator; the page This machine says how to repair it.',
  },
  view: { failed: 'They can’t be computed: tell the administrator.' },
  problem: {
    nodeLost:
      'The Vùng Xa program on this machine does not answer. What you see was read before; the page reconnects by itself.',
  },
  alerts: { title: 'Notices' },
  other: {
    search: 'Find a register or a tool',
    group: { registers: 'Registers', people: 'People', work: 'Daily work', tools: 'Machine and help' },
    size_one: '{{n}} record',
    size_other: '{{n}} records',
    empty: 'No records yet',
    waiting: '{{n}} waiting',
    given: 'Tasks given',
    settingsHint: 'Officers, backups, connections',
  },
  care: { visiting: 'You are seeing the page of {{name}} from another machine.', home: 'Back to this machine' },
  officerReview: {
    noRights: 'This account has no rights at present',
    noRightsHint: 'You can go on working once an administrator has seen to it.',
  },
  relief: { place: 'Relief list, disaster of {{day}}' },
  signIn: { reveal: 'Show or hide what is typed' },
  password: { byCode: 'You signed in by a one-time code.' },
  help: {
    title: 'Shortcuts',
    thisPage: 'About this page',
    notTyping: 'Letter keys work only while you are not typing in a field.',
    search: 'go to the search field',
    new: 'add a new record',
    edit: 'edit the record on the page',
    history: 'open, close the history of the record on the page',
    remove: 'delete the record on the page (asks first)',
    inbox: 'go to what needs a decision',
    cancel: 'stop editing, close a dialog, back to the list',
    select: 'select a row; a range; the whole page',
    selected: 'go to the actions for the selected rows',
    rows: 'one row down, one row up in a list',
    open: 'open the row',
    pages: 'previous page, next page',
    sections: 'go to the first, second… section',
    papers: 'tick all required papers at reception',
    capitals: 'give capitals to the name in a field',
    accents: 'add accents to the text in a field',
    help: 'open the manual',
    ticks: 'Delivery statuses',
  },
} satisfies typeof appTexts.vi
