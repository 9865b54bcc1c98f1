import type { settingsTexts } from './texts'

export default {
  settings: {
    search: 'Find a setting: password, holidays, who signs…',
    termWords: 'Deadlines to finish and to accept work, reminders',
    searchProvince: 'Find a setting: password, backup…',
    office: 'Name and contact',
    menu: 'Settings',
    checklist: 'Set-up',
    regrant: 'New keys for restricted records',
    view: 'View',
    viewOf: 'View: {{name}}',
    fields: 'The register’s fields',
    choices: 'The choices',
    compare: 'Check: {{name}}',
    compareHow:
      'Compare these with the texts and forms that the province uses. If they differ, tell its administrator.',
    source: 'Source',
    group: { office: 'Office', rules: 'Rules', machines: 'Machines and data' },
    topic: {
      officers: 'Officers',
      hamlets: 'Hamlets',
      communes: 'Watching the communes',
      terms: 'Terms and targets',
      calendar: 'Days off and hours',
      fees: 'Fees and pensions',
      lists: 'Procedures and lists',
      papers: 'Templates',
      machines: 'Machines',
      server: 'Server',
      protection: 'Data protection',
      citizens: 'Citizens',
      programs: 'Portal and programs',
    },
    unsure: 'To be checked',
    unsureHint: 'Compare these with what the province issues.',
  },
} satisfies typeof settingsTexts.vi
