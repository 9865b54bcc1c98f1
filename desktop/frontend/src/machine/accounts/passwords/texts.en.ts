import type { passwordsTexts } from './texts'

export default {
  slips: {
    title: 'Sign-in slips',
    lacking_one: '{{count}} officer has no shared password yet',
    lacking_other: '{{count}} officers have no shared password yet',
    open: 'Print sign-in slips…',
    forWhom: 'Make slips for',
    hasOne: 'Has an unused slip. A new one ends it.',
    make: 'Make slips',
    print: 'Print',
    onlyNow: 'The codes are shown only now. Print the slips, cut them apart, and hand each to its officer.',
    signInName: 'sign-in name: {{name}}',
    how: 'At one of the office’s ordinary PCs, type your name, type this code as the password, and set your own password. The slip works once, before {{day}}. Show it to nobody, and destroy it afterwards.',
    notAtMain: {
      only: 'The office has no ordinary PC yet, and a slip doesn’t unlock {{name}} after it is switched on.',
      marked: '{{name}} is marked, so a slip neither unlocks it nor signs anyone in there.',
      instead: 'Whoever works there needs its own code: press “Sign-in code” beside her name, and choose {{name}}.',
    },
    elsewhere: 'Sign-in slips are printed on the page of the main machine, {{name}}.',
    noMain: 'Sign-in slips are printed on the main machine, and the office has none now. Set up a replacement.',
  },
} satisfies typeof passwordsTexts.vi
