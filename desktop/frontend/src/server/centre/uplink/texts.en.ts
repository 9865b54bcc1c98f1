import type { uplinkFirstTexts } from './texts.first'
import type { uplinkTexts } from './texts'

export default {
  settings: {
    centre: 'The centre',
    centreHint: 'Connect the province to the centre, and see what goes up.',
  },
  centre: {
    records: 'Records sent',
    figures: 'Figures: sent by themselves',
    figuresHow:
      'Sums by day over the whole province, restricted records included. They name no person, commune, hamlet or officer.',
    figuresAt: 'Figures as of {{at}}.',
    arrived: 'The centre has received everything.',
    sending: 'They are on their way.',
    noLine: 'The centre can’t be reached; they are sent when there is a connection.',
    counts: 'The {{n}} counts that are sent',
    waiting: 'Records: sent only when you agree',
    fields: 'The fields that are sent',
    waitingHow:
      'Only the fields below, and never of a restricted record. One that is deleted or restricted later leaves the centre’s list by itself, and an order goes to erase its text from the history there. The centre doesn’t confirm the erasure.',
    standing: 'Sent: {{sent}}. Waiting: {{waiting}}.',
    all: 'Choose all ({{n}})',
    send: 'Send records ({{n}})',
    sendChosen: 'Send the chosen records',
    again: 'sent before, and changed since',
    sent: 'Records released: {{n}}.',
    stayed: 'Changed meanwhile and not sent: {{n}}. Look at them again.',
  },
} satisfies typeof uplinkTexts.vi & typeof uplinkFirstTexts.vi
