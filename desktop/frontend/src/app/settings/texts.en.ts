import type { settingsTexts } from './texts'

export default {
  settings: {
    search: 'Find a setting: password, holidays, who signs…',
    searchProvince: 'Find a setting: password, backup…',
    office: 'Name, address, who signs',
    rules: 'Rules for the communes',
    group: {
      office: 'Office and officers',
      work: 'Procedures and registers',
      communes: 'Communes',
      safety: 'Data safety',
      connections: 'Machines and connections',
    },
    keywords: { rules: 'procedures, terms, fees, office hours, days off, holidays, slips, code lists' },
    state: {
      rules_one: '{{count}} rule applies',
      rules_other: '{{count}} rules apply',
      ruled_one: '{{count}} rule of the province',
      ruled_other: '{{count}} rules of the province',
      own_one: '{{count}} of the office’s own',
      own_other: '{{count}} of the office’s own',
      departments_one: '{{count}} department',
      departments_other: '{{count}} departments',
      defaults: 'The defaults',
      nothingOwn: 'None of the office’s own',
    },
    unsure: 'Lists without an official text',
    unsureHint:
      'These lists are suggestions, or from a secondary source. Compare them with what the province issues, and add the office’s own items.',
  },
  centre: { provinces: 'Provinces' },
} satisfies typeof settingsTexts.vi
