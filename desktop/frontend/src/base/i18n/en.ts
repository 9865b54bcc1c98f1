// English words of the page, key by key as in vi.ts.
import { addMachineEn } from './addmachine'
import { aiEn } from './ai'
import { connectionEn } from './connection'
import { publicSideEn } from './publicSide'
import { copiesEn } from './copies'
import { firstStepsEn } from './firststeps'
import { cuttingEn } from './cutting'
import { replaceEn } from './replace'
import { privacyEn } from './privacy'
import { dispatchEn } from './dispatch'
import { numberingEn, outgoingEn } from './outgoing'
import { restrictedEn } from './restricted'
import { definitionsEn } from './definitions'
import { duplicatesEn } from './duplicates'
import { editorEn } from './editor'
import { communeListsEn } from './communeLists'
import { tourEn } from './tour'
import { relayEn } from './relay'
import { handbackEn } from './handback'
import { batchEn } from './batch'
import { draftsEn } from './drafts'
import { loadingEn } from './loading'
import { mergersEn } from './mergers'
import { scoresEn } from './scores'
import { openDataEn, postersEn } from './opendata'
import { clockEn } from './clock'
import { rollbackEn } from './rollback'
import { officeSheetEn } from './officeSheet'
import { protectionEn } from './protection'
import { accessEn, dailyEn, limitsEn } from './safety'
import { updateEn } from './update'
import { figuresEn } from './figures'
import { wordEn } from './word'
import { allowanceEn } from './allowance'
import { filesEn } from './files'
import { signaturesEn } from './signatures'
import { hamletsEn } from './hamlets'
import { pickerEn } from './picker'
import { asksEn } from './asks'
import { progressEn } from './progress'
import { roadmapEn } from './roadmap'
import { rulesEn } from './rules'
import { inboxEn } from './inbox'
import { readingEn } from './reading'
import { receptionEn } from './reception'
import { membersEn } from './members'
import { menuEn } from './menu'
import { officeEn } from './office'
import { residentsEn } from './residents'
import { benefitsEn } from './benefits'
import { centreEn } from './centre'
import { programsEn } from './programs'
import { provinceEn } from './province'
import type { vi } from './vi'

import { officesEn } from './offices'
import { watchEn } from './watch'
import { papersEn } from './papers'
import { attendanceEn } from './attendance'
import { booksEn } from './books'
import { redatingEn } from './redating'
import { answersEn, cashEn, feeEn } from './counter'
import { correctionEn, refundEn } from './corrections'
import { portalEn } from './portal'
import { registersEn } from './registers'
import { dossierEn } from './dossier'
import { listsEn } from './lists'
import { layoutEn } from './layout'
import { sheetsEn } from './sheets'
import { reliefEn } from './relief'
import { reportsEn } from './reports'
import { totalsEn } from './totals'
import { signInEn } from './signin'
import { stickEn } from './stick'
import { submitEn } from './submit'
import { todayEn } from './today'

export const en: typeof vi = {
  app: {
    name: 'Vùng Xa',
    skip: 'Skip to the main content',
    menu: 'Sections',
    unfold: 'More',
    kpi: 'Overview',
    other: 'Other registers',
    help: 'Manual',
    language: 'Language',
    close: 'Close',
    notFound: 'There is no such page',
    notFoundHint: 'Choose another section to go on.',
    reading: 'Loading…',
    retry: 'Try again',
    readOnly: 'View only',
    broken: 'The page met an unexpected error',
    brokenHint:
      'What was saved is not affected. Reload the page to go on; if it happens again, tell your administrator this line:',
    reload: 'Reload the page',
  },
  role: {
    box: 'Office’s main machine',
    formerBox: 'Former main machine',
    laptop: 'Officer’s machine',
    province: 'Province',
  },
  header: {
    unsent: 'Not yet at the province',
    unsentNoneHint: 'The province has received everything that is saved on this machine.',
    unsentHint:
      'The province hasn’t confirmed these saves yet. They are safe on this machine, and are sent as soon as there is a connection.',
    oldest: 'oldest unsent: {{age}}',
    carriedBy: 'On the way, not arrived: {{who}}.',
    officer: 'Officer',
    signOut: 'Sign out',
    changeOfficer: 'Change officer',
    lock: 'Lock',
    setPassword: 'Set a password',
    changePassword: 'Change password',
  },
  standing: {
    connected: 'Online.',
    connectedSince: 'Online.',
    down: 'Not connected to another machine yet.',
    downSince: 'Offline since {{at}}.',
    cut: 'The connection has been cut.',
    cutSince: 'The connection was cut at {{at}}.',
    alone: 'Everything is saved on this machine.',
    arrived: 'Everything here has reached the province.',
    waiting: 'Saved here, not yet at the province: {{count}}.',
    oldest: 'The oldest: {{age}}.',
    more: 'Show this machine’s connections',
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
  checking: {
    title: 'The data is being checked: {{done}} %',
    left: '{{left}} of {{total}} MB left; work as usual',
  },
  protection: {
    damaged: 'The key file is damaged: tell the administrator.',
    rotating: 'A change of the data key is unfinished.',
  },
  view: {
    kpi: 'Figures are being recomputed (records done: {{done}})',
    search: 'The search index is being rebuilt (records done: {{done}})',
    failed: 'They can’t be computed: tell the administrator.',
    unread: '{{count}} damaged {{count, plural(one: record is; other: records are)}} not in the figures.',
  },
  line: {
    refuses: 'refuses this machine',
    connected: 'connected',
    down: 'not connected',
    cut: 'cut (demo)',
    lost: 'the machine was revoked',
    lastContact: 'last contact {{at}}',
    never: 'no contact so far',
    reason: 'Reason: {{why}}',
  },
  age: {
    now: 'just now',
    minutes: '{{count}} min',
    hours: '{{count}} h',
    days: '{{count}} {{count, plural(one: day; other: days)}}',
  },
  tick: {
    title: 'Delivery status',
    here: 'saved here',
    office: 'at the office',
    province: 'received by the province',
    covered: 'confirmed by the province',
    carried: 'on the way',
    carriedBy: 'On the way, not arrived: {{who}}.',
    hereHint: 'Saved safely on this machine. No other machine has confirmed it yet.',
    officeHint: 'The office’s main machine has received it. The province hasn’t confirmed it yet.',
    unjoinedHint: 'Saved at the office. The office has not joined a province yet.',
    apartHint: 'Saved safely on the organisation’s main machine.',
    boxHint: 'Saved safely on this machine, the office’s main one. It hasn’t reached the province.',
    provinceHint: 'The province has received and saved it.',
    coveredHint: 'Most of the province’s servers have confirmed it.',
    notYet: 'not yet',
    done: 'done',
    notAtProvince: 'Saved here, not yet at the province',
    onTheWay: 'On its way to the province',
    notAtOffice: 'Saved here, not yet on the main machine',
  },
  list: {
    total: 'Records: {{total}}',
    new: 'New',
    search: 'Text, name or number…',
    searchShort: 'Search',
    filters: 'Filter',
    clear: 'Clear filters',
    any: 'All',
    from: 'from',
    to: 'to',
    empty: 'empty',
    quick: 'Quick filters',
    overdue: 'Overdue',
    conflicted: 'In conflict',
    flagged: 'With warnings',
    none: 'No record matches.',
    noneYet: 'No records yet.',
    defaults: 'Defaults',
    noneHint: 'Remove a filter or search for other words.',
    previous: 'Previous page',
    next: 'Next page',
    pages: 'Turn pages',
    range: '{{from}}–{{to}} of {{total}}',
    rangeOnly: '{{from}}–{{to}}',
    damaged: 'This record is damaged on this machine. It will be fetched again from another one.',
    badDate: 'Not filtered yet: write the day as dd/mm/yyyy.',
    noSuchDay: 'Not filtered yet: the calendar has no such day.',
    noneOpen: 'All work is done. Choose “All” to see it.',
    noneMine: 'You have no unfinished work in this register.',
    tabs: 'Work shown',
    tab: { open: 'Unfinished', mine: 'Assigned to me', all: 'All' },
    count: { urgent: '{{n}} urgent', overdue: '{{n}} overdue' },
    commune: 'Commune',
    allCommunes: 'All communes',
    handling: 'Handling',
    filtered: 'Filtered',
    sort: 'Sort by',
    ascending: '{{field}}, ascending',
    descending: '{{field}}, descending',
  },
  record: {
    new: 'New: {{what}}',
    edit: 'Edit',
    saving: 'Saving…',
    done: 'Done: {{action}}.',
    saved: 'Saved on this machine.',
    savedLater: 'It is sent to the province when there is a connection.',
    missing: 'missing',
    dayKind: { label: 'Kind of day', off: 'Day off', worked: 'Make-up working day' },
    yes: 'yes',
    no: 'no',
    noNumber: 'no number yet',
    temporary: 'temporary',
    temporaryHint: 'Given by this machine for the time being. The official number comes later.',
    temporaryNew: 'Leave empty to have one assigned',
    created: 'First saved',
    updated: 'Last changed',
    by: 'by {{who}}',
    flags: 'Warnings',
    flagsHint: 'Warnings do not stop a save. The data stay as they were entered.',
    about: 'This record',
    changedElsewhere: 'The record has just changed elsewhere while you were editing.',
    changedElsewhereHint:
      'You can still save. Only a field that both sides changed becomes a conflict, and both values are kept.',
    notFound: 'This record is not on this machine.',
    nothingChanged: 'Nothing has changed that could be saved.',
    untitled: '(no content yet)',
    untitledEncrypted: '(encrypted)',
    untitledErased: '(personal data erased)',
    moreFields: 'More details',
    moreFilled: '({{n}} filled in)',
  },
  deleted: {
    filter: 'Deleted',
    order: 'The record that was deleted last comes first.',
    none: 'No record is deleted.',
    at: 'Deleted at',
    by: 'Deleted by',
    device: 'Machine',
    delete: 'Delete',
    ask: 'Delete this record?',
    explain:
      'The record is hidden from every list and figure, on all machines. It is not lost: its history stays whole.',
    until:
      'It can be restored, from the list filter “Deleted”, until every machine and the province have received the deletion, and for at least 90 days.',
    done: 'Deleted.',
    doneHint: 'The record is only hidden. Press “Restore” to take it back at once.',
    said: '{{who}} deleted this record at {{at}}, on {{device}}',
    editedSince: 'Someone who did not know of that has edited it. The record stays hidden until a person decides.',
    restore: 'Restore',
    restoreNamed: 'Restore {{title}}',
    restored: 'The record was restored.',
    kept: 'The record stays deleted.',
  },
  history: {
    printed: 'Prepared for printing:',
    title: 'History of saves',
    total: 'Saves of this record held here: {{total}}. The newest comes first, by the clock of the machine that saved.',
    created: 'Record created',
    restored: 'Record restored',
    deleted: 'Record deleted',
    erased: '[content erased for good by order]',
    unread: '[content of a register that this machine doesn’t have]',
    attached: 'Added the file',
    detached: 'Removed the file',
    otherField: 'A field that the register on this machine doesn’t have',
    instead: 'instead of',
    lost: 'instead of {{count}} {{count, plural(one: value; other: values)}} no longer held here',
    beside: 'something else was entered elsewhere, and an officer has to choose',
    besideChosen: 'something else was entered elsewhere at the same time; one was chosen automatically',
    hidden: {
      device: 'hidden: the machine was revoked before this save',
      officer: 'hidden: the officer’s access was revoked before this save',
      grant: 'hidden: the permission was revoked before this save',
      rejected: 'hidden: the province has rejected it',
      built_on: 'hidden: built on a step that the province has rejected',
    },
    effective: 'Recorded by the province, which counts it as saved at {{at}}.',
    notBelieved: 'This time is too far in the future, so it doesn’t count yet.',
    suspect: 'The machine’s clock was wrong.',
    uncertain: 'date and time uncertain',
    repeated: 'Another machine took this step too, so it counts once.',
    overruled: 'Set aside: another machine’s decision was chosen.',
    older:
      'Older saves that every machine has received may have been cleared from this machine; the province keeps them all.',
    damaged:
      '{{count}} {{count, plural(one: save is; other: saves are)}} damaged on this machine and can’t be shown. Another machine will send a good copy.',
    more: 'Show {{count}} more {{count, plural(one: field; other: fields)}}',
    fewer: 'Show fewer',
    nobody: '(no officer’s name)',
  },
  inbox: inboxEn,
  status: {
    move: 'Change status',
    to: 'Move to',
    choose: 'Choose the new status',
    apply: 'Move',
    none: 'There is no next step.',
    moved: 'The status was changed.',
  },
  conflict: {
    mark: 'conflict',
    title: 'Conflicts for an officer to settle',
    explain:
      'Two places changed the same field before seeing each other. No value was lost. Choose the right one to keep.',
    chosen: 'Two places wrote different things',
    explainChosen:
      'The value that is shown was chosen by this field’s rule. The other one is still there; keep that if it is the right one.',
    shown: 'shown',
    hidden: 'not shown',
    value: 'Value',
    officer: 'Officer',
    at: 'Time',
    keep: 'Keep this value',
    keepNamed: 'Keep {{value}} for {{field}}',
    settled: 'The value that you chose was kept.',
    emptyValue: '(empty)',
    readOnly: 'Conflicts are settled at the commune office, not on this page.',
  },
  source: {
    none: 'no official text found',
    noneHint: 'No official text of this list was found. Its values are suggestions only; any other text is accepted.',
    secondary: 'from a secondary source',
    named: 'Source: {{source}}',
  },
  table: {
    empty: 'Nothing here yet.',
    more: 'Show {{n}} more {{n, plural(one: row; other: rows)}}',
    sort: 'Sort by this column',
    actions: 'Actions',
    print: 'Print',
    printOrExport: 'Print, Excel',
    printedAt: 'Printed at {{at}}',
  },
  form: {
    capitals: 'With capitals: {{name}}',
    save: 'Save',
    cancel: 'Cancel',
    checkFields: 'Not saved. These fields need another look:',
    required: 'Fill in this field.',
    feeNeeded: 'Enter the amount, or 0 if it is free.',
    badDate: 'Write dd/mm/yyyy, for example 23/11/2026.',
    noSuchDay: 'The calendar has no such day. Look at day and month again.',
    badDateTime: 'Write a day, with or without an hour: 23/11/2026 or 23/11/2026 16:30.',
    badDecimal: 'Enter a number below a billion, for example 1,5.',
    ambiguousNumber: 'The separator could mean thousands or a fraction. Write it like 1500, or like 1,5.',
    tooManyPlaces: 'At most 4 decimal places.',
    badMoney: 'Enter whole đồng, for example 1.500.000.',
    badInteger: 'Whole numbers only, for example 12.',
    notInList: 'Choose a value from the list.',
    tooLong: 'Longer than {{max}} characters (now {{length}}).',
    choose: 'Choose…',
    onePerLine: 'One item a line.',
    calendar: 'Choose from a calendar',
    dateHint: 'dd/mm/yyyy',
    dateTimeHint: 'dd/mm/yyyy hh:mm',
    leaveTitle: 'Discard what you entered?',
    leave: 'Changes that were not saved are lost when you leave this page.',
    leaveYes: 'Discard changes',
    leaveNo: 'Stay',
    kept: 'What you entered is still on this page.',
  },
  problem: {
    title: 'That did not work',
    notSaved: 'Not saved',
    invalid: 'Some data are not valid. Correct the marked fields and save again.',
    not_found: 'Not found.',
    conflict: 'The record has changed elsewhere. Look at the new state and save again.',
    unauthenticated: 'The session has ended. Sign in again to go on.',
    forbidden: 'You are not allowed to do this.',
    rate_limited: 'Too many tries. Wait a moment and try again.',
    read_only: 'This page is for viewing only.',
    too_large: 'The content is too large. Shorten it and save again.',
    unavailable:
      'This machine can’t serve this yet. Try again in a few minutes; if it goes on, tell your administrator.',
    damaged: 'Some data on this machine are damaged. Tell your administrator; delete nothing.',
    internal: 'This machine met an error. Try again; if it goes on, tell your administrator.',
    unreachable: 'The Vùng Xa program on this machine does not answer. Check that it is running and try again.',
    nodeLost:
      'The Vùng Xa program on this machine does not answer. What you see was read before; the page reconnects by itself.',
  },
  kpi: {
    lastHeard: 'Last heard from',
    neverHeard: 'never heard from',
    self: 'this machine',
  },
  papers: papersEn,
  portal: portalEn,
  answers: answersEn,
  fee: feeEn,
  refund: refundEn,
  correction: correctionEn,
  books: booksEn,
  redating: redatingEn,
  attendance: attendanceEn,
  cash: cashEn,
  layout: layoutEn,
  sheets: sheetsEn,
  lists: listsEn,
  stick: stickEn,
  demo: {
    title: 'Demo: cut and restore connections',
    explain:
      'Cut a connection to see that work goes on: saving still works, the unsent count grows, and everything goes out by itself when the connection is back.',
    cut: 'Cut the connection to {{name}}',
    restore: 'Restore the connection to {{name}}',
    line: 'Connection to',
    state: 'State',
    action: 'Action',
  },
  ...menuEn,
  ...registersEn,
  ...dossierEn,
  ...addMachineEn,
  ...officeEn,
  ...provinceEn,
  residents: residentsEn,
  benefits: benefitsEn,
  centre: centreEn,
  ...cuttingEn,
  ...replaceEn,
  update: updateEn,
  editor: editorEn,
  tour: tourEn,
  relay: relayEn,
  handback: handbackEn,
  batch: batchEn,
  drafts: draftsEn,
  loading: loadingEn,
  mergers: mergersEn,
  scores: scoresEn,
  ...communeListsEn,
  duplicates: duplicatesEn,
  openData: openDataEn,
  posters: postersEn,
  definitions: definitionsEn,
  protect: protectionEn,
  officeSheet: officeSheetEn,
  clock: clockEn,
  rollback: rollbackEn,
  access: accessEn,
  privacy: privacyEn,
  restricted: restrictedEn,
  outgoing: outgoingEn,
  numbering: numberingEn,
  dispatch: dispatchEn,
  daily: dailyEn,
  limits: limitsEn,
  ...membersEn,
  ...connectionEn,
  ...publicSideEn,
  ...officesEn,
  ...watchEn,
  ...todayEn,
  ...figuresEn,
  copies: copiesEn,
  firstSteps: firstStepsEn,
  reception: receptionEn,
  allowance: allowanceEn,
  files: filesEn,
  signatures: signaturesEn,
  reading: readingEn,
  word: wordEn,
  relief: reliefEn,
  reports: reportsEn,
  totals: totalsEn,
  hamlets: hamletsEn,
  picker: pickerEn,
  programs: programsEn,
  asks: asksEn,
  rules: rulesEn,
  progress: progressEn,
  roadmap: roadmapEn,
  ...signInEn,
  ai: aiEn,
  submit: submitEn,
  help: {
    title: 'Shortcuts',
    thisPage: 'About this page',
    contents: 'Contents',
    back: 'Back',
    inSource: 'This comes with the source code, and isn’t in the program.',
    notTyping: 'Letter keys work only while you are not typing in a field.',
    search: 'go to the search field',
    new: 'add a new record',
    edit: 'edit the record on the page',
    history: 'open, close the history of the record on the page',
    remove: 'delete the record on the page (asks first)',
    inbox: 'go to what needs a decision',
    save: 'save',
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
}
