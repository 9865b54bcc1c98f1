import type { allowanceFirstTexts } from './texts.first'
import type { allowanceTexts } from './texts'

export default {
  allowance: {
    title: 'Mobile data',
    set: 'Set the allowance',
    none: 'No allowance is set. If this machine reaches the province with a SIM card, enter what it may use in a month.',
    about: 'When 90 % of the allowance is used, attachments and updates wait. Records and reports are always sent.',
    used: 'About {{used}} of {{limit}} MB is used. The count starts again on {{day}}.',
    low: 'Attachments and updates wait until {{day}}. If they are needed sooner, use a USB drive or raise the allowance. Records and reports don’t wait.',
    mainLow:
      'The main machine has reported that its allowance is low, so attachments and updates wait for the next month or a USB drive. Records and reports don’t wait.',
    uploads: 'Files to send to the province: {{n}} ({{size}}).',
    downloads: 'Files to fetch from the province: {{n}}.',
    update: 'An update has yet to be fetched.',
    fields: { limit: 'Allowance for a month (MB)', day: 'Day on which the plan renews', used: 'Used this month (MB)' },
    hints: {
      limit: '1 GB is 1024 MB. Leave it empty for no limit.',
      day: 'A day of the month, from 1 to 28. If the plan renews on the 29th, 30th or 31st, enter 1.',
      used: 'Fill this in only to correct the count by your provider’s.',
    },
    range: 'Enter a whole number from {{min}} to {{max}}, without points or commas.',
    forgets:
      'Removing the allowance also forgets this month’s count ({{used}}). To keep it, raise the allowance instead.',
    roundTrip:
      'To fetch files by USB drive, write it at the office first, have the province read and write it, and bring it back.',
  },
} satisfies typeof allowanceTexts.vi & typeof allowanceFirstTexts.vi
