import type { provinceJoinFirstTexts } from './texts.first'
import type { provinceJoinTexts } from './texts'

export default {
  line: { connected: 'connected', lastContact: 'last contact {{at}}' },
  settings: {
    province: 'Join the province',
    provinceHint: 'Connect the office to the province’s server, by the code on its letter.',
  },
  join: {
    title: 'Join the province',
    hint: 'Connect the office to the province’s server, by the code on its letter.',
    joined: 'Connected to {{province}}.',
    joinedHow:
      'What is saved here is sent whenever there is a connection. Where there is none, a USB drive carries it. A record that hasn’t reached the province says so.',
    moved: 'The province has sent a new code?',
    movedHow: 'If the province has sent a new invitation, type its code. A new address alone needs no code.',
    about: 'Type or scan the code on the province’s letter. Machines, names and all records stay as they are.',
    code: 'Code on the letter',
    codeHint: 'The address, the slash and the letters, in capitals or not.',
    submit: 'Join the province',
    working: 'Calling the province…',
    cannot:
      'The office’s key isn’t on this machine. Do this on the office’s main machine, where the office was founded.',
    cannotLost:
      'If that is lost: ask the province for a new invitation, found the office again on a new machine, and type the code there. Records that had reached the province come back.',
    waiting: 'Waiting to join since {{since}}',
    noLine: 'No network on this machine?',
    noLineHow:
      'Plug in a USB drive and press the button. Send the drive to the province; when it is back, plug it in and press again.',
    path: 'Path of the USB drive',
    byPath: 'Write to or take from the USB drive',
    stick: 'Write to or take from {{place}}',
    written: 'The request is on the USB drive. Send it to the province, then plug it in here again.',
    agree: 'Join {{province}}',
    decline: 'Don’t join',
    stop: 'Forget this code',
  },
  centre: {
    join: {
      title: 'The centre',
      hint: 'The centre gets only what this page lists. It has no access to the communes’ records.',
      joined: 'The province is connected to {{province}}.',
      joinedHow: 'Its key, its communes and all records stay as they are.',
      moved: 'The centre has sent a new code?',
      movedHow: 'Its server has another address: type the new code.',
      about: 'Type or scan the code on the centre’s letter.',
      submit: 'Join the centre',
      working: 'Calling the centre…',
      waiting: 'Waiting to join the centre since {{since}}',
    },
  },
} satisfies typeof provinceJoinTexts.vi & typeof provinceJoinFirstTexts.vi
