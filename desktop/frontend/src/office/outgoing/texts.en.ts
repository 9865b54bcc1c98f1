import type { outgoingTexts } from './texts'

export default {
  outgoing: {
    draft: 'Draft an outgoing document',
    signer: 'Signer',
    otherSigner: 'Somebody else…',
    signerNeeded: 'Name the signer before you submit it',
    signsForNeeded: 'Say for which body or office she signs',
    byKind: 'By the kind of document',
    documents: 'Documents',
    waits: {
      incoming: 'Incoming',
      outgoing: 'Outgoing',
      signed: 'signed, not issued',
      returned: 'sent back',
      draft: 'draft',
      more: 'and {{n}} more',
    },
    addName: 'Add…',
    more: 'Drafting unit, symbol, restriction',
    text: 'Text',
    textHint: 'For a long text, open it in Word, and drop the file on this page',
    empty: 'The document has no text, and no file either.',
    openInWord: 'Open in Word',
    stage: { draft: 'Draft', sign: 'A leader signs', issue: 'Number and issue' },
    signedBy: 'Signed by {{who}}',
    noNumber: 'No number or date yet.',
    issued: 'No. {{number}} of {{day}}.',
    withdrawn: 'Withdrawn: {{why}}',
    restricted: 'What it answers is restricted, so it is too: only you and the leaders see it.',
    hasFiles: "Files are attached. The page below is made from the register's fields, without what was edited in Word.",
  },
} satisfies typeof outgoingTexts.vi
