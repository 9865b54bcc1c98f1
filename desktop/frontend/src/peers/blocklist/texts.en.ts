import type { blocklistTexts } from './texts'

export default {
  block: {
    effect:
      'The main machine refuses this machine at once: over the network, on USB drives, as a visitor of its page and as a maker of sign-in codes. The office’s other machines do so after they next sync. When the office joins its province, the province revokes the machine.',
    limits:
      'Blocking doesn’t erase the data on the lost machine. Sync the other machines now, and change the passwords of everyone who has signed in on it.',
    submit: 'Block this machine',
  },
} satisfies typeof blocklistTexts.vi
