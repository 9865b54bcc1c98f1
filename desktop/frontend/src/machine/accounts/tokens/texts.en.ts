import type { tokensFirstTexts } from './texts.first'
import type { tokensTexts } from './texts'

export default {
  settings: {
    tokens: 'Other programs',
    tokensHint: 'Tokens by which other software reads or writes registers on this machine.',
    api: 'Programming interface (API)',
    apiHint: 'Documentation for programmers, available with no network.',
  },
  programs: {
    add: 'Make a token',
    none: 'This machine has no tokens.',
    name: 'Program’s name',
    nameHint: 'In lower case, such as hotline. Histories of records will say this name.',
    rights: 'Rights',
    right: { read: 'Read', write: 'Write', figures: 'See figures' },
    collections: 'Registers',
    collectionsHint: 'A program never sees restricted records.',
    made: 'Made',
    until: 'Last day of use',
    untilHint: 'Left empty, it doesn’t expire. A token also ends when the officer who made it leaves.',
    untilWrong: 'Enter a day, such as 31/12/2027.',
    expires: 'Expires',
    secret: 'The token of {{name}}',
    secretHint:
      'Copy it now and keep it like a password: it isn’t shown again. It works only on this machine, or at a province on all its servers.',
    revoke: 'Revoke',
    revokeOf: 'Revoke the token of {{name}}',
    revokeHint: 'The program is refused at once. What it has saved stays.',
    revoked: 'Revoked {{at}}',
    find: 'Find an address',
    nothing: 'There is no such address.',
    all: 'Also those that are only for the page',
    how: 'A program sends its token with each request. The description below comes from this machine itself.',
    parameters: 'Parameters',
    body: 'Send',
    answer: 'Answer',
    required: 'required',
  },
} satisfies typeof tokensTexts.vi & typeof tokensFirstTexts.vi
