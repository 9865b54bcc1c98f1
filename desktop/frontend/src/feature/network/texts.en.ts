import type { networkTexts } from './texts'

export default {
  role: {
    box: 'Office’s main machine',
    formerBox: 'Former main machine',
    laptop: 'Officer’s machine',
    province: 'Province',
  },
  standing: {
    connected: 'Online.',
    unanswered: 'The province hasn’t answered.',
    unknown: 'Connected to the main machine.',
    never: 'The province can’t be reached.',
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
  line: { never: 'no contact so far', reason: 'Reason: {{why}}' },
  roster: {
    heard: '{{name}}: last heard {{at}}',
    neverHeard: '{{name}}: never heard',
  },
  age: {
    now: 'just now',
    minutes: '{{count}} min',
    hours: '{{count}} h',
    days: '{{count}} {{count, plural(one: day; other: days)}}',
  },
  lost: {
    here: 'The province has revoked this machine. Call the administrator.',
    refused: '{{who}} doesn’t accept this machine any more. Call the administrator.',
  },
  mainAway: {
    locked: 'The main machine is locked.',
    unreachable: 'The main machine can’t be reached.',
    waiting: 'After 15 minutes, or for a disaster report, this PC calls the province itself.',
    calling: 'This PC is calling the province itself, and hasn’t got through yet.',
    direct: 'This PC is sending straight to the province.',
    closed: 'This PC may call the province itself only during {{hours}}.',
    recordsOnly: 'Attachments wait for the main machine.',
  },
  figures: {
    tiles: {
      hint: 'Each tile is a commune. No borders are shown.',
      keys: 'Arrow keys move to the next tile.',
      failed: 'The positions couldn’t be read, so the tiles are in the order of the list.',
      absent: 'not joined',
    },
  },
  allowance: { unsent: 'Attachments that wait for the allowance of mobile data: {{n}}.' },
  files: { unsent: 'The province hasn’t confirmed {{n}} {{n, plural(one: attachment; other: attachments)}} yet.' },
  picker: {
    label: 'Send to',
    all: 'All communes ({{n}}), unless you choose some',
    some: '{{n}} of {{of}} {{of, plural(one: commune; other: communes)}}',
    type: "Type a commune's name",
    nothing: 'No commune of that name has joined',
  },
  atCentre: { role: { box: 'Province', province: 'Centre' } },
} satisfies typeof networkTexts.vi
