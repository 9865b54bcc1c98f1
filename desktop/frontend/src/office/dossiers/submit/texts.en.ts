import type { submitFirstTexts } from './texts.first'
import type { submitTexts } from './texts'

export default {
  settings: {
    submissions: 'Submissions',
    submissionsHint: 'The province sends the communes’ dossiers to the portal, each one once.',
  },
  submit: {
    title: 'Submission',
    means: {
      unsent: 'The province can send this dossier to the portal, so that nobody types it again.',
      prepared: "The province sends it once it has the dossier and reaches the portal. Don't type it in by hand.",
      held: "When its turn came, something was missing or didn't fit, so it wasn't sent.",
      handed: "The province is waiting for the portal's answer.",
      taken: 'The portal has accepted it. The province is asking for its number.',
      confirmed: "Changes made after it was sent don't reach the portal by themselves.",
      refused: 'Correct it and send it again, or type it in by hand.',
      unknown: "No answer came. The province is asking the portal by the code below. Don't type it in by hand.",
      undecided:
        "Asking the portal has settled nothing, so it won't be sent again by itself. Look for it on the portal by the code below.",
    },
    reason: 'The portal says: {{reason}}',
    off: "The province has switched submissions off. If you type it in by hand, enter its portal code at once, so that it isn't sent too.",
    sent: 'Sent at {{at}} by {{adapter}}, with the code',
    there: 'the portal',
    thereHint: 'If you find the dossier, paste its code here.',
    absent: "I have looked, and the portal doesn't have it",
    send: 'Submit',
    again: 'Send again',
    sendReady: 'Submit dossiers: {{n}}',
    sendReadyAsk:
      'The province will send the ready dossiers of the list shown. If you have typed one into the portal by hand, enter its code first, or the portal will have it twice.',
    atProvince: "The province's administrator switches submissions on. A dossier's page then has the button “Submit”.",
    none: "Don't send",
    form: {
      adapter: 'Adapter',
      sign_in: 'Address for signing in',
      address: 'Address of the services',
      user: 'User',
      password: 'Password',
      unit: "Unit's code",
      wait_s: 'Wait (seconds)',
    },
    waitHint:
      "After a lost answer, a dossier is sent again only if the wait is over and the portal still says it doesn't have it. Make it longer than the portal's worst delay.",
    answered: 'The portal answered at {{at}}.',
    trouble: 'This server had trouble with the portal at {{at}}',
    dossiers: "The communes' dossiers",
    waiting: '{{n}} not settled',
    assumptions: 'See {{n}} technical assumptions',
    looked: 'looked for in {{dated}}',
    column: {
      office: 'Commune',
      code: 'Code sent',
      state: 'State',
      at: 'Sent at',
      assumes: 'The adapter assumes',
      source: 'Source',
      dated: 'Date',
    },
  },
} satisfies typeof submitTexts.vi & typeof submitFirstTexts.vi
