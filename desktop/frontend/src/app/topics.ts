// Which part of the manual explains each page. A topic is an English page of docs, with a heading's anchor.
import type { Seat } from '../base/api/seat'
import type { PageName, Route } from '../base/ui/router'
import type { parts } from './settings/parts'

const directing = 'centre/README#directives-and-rules'
const centreTopics = {
  home: 'centre/README',
  roadmap: 'centre/roadmap#how-far-the-communes-are',
  reports: 'centre/reports',
  directives: directing,
  province_directives: directing,
  rules: directing,
}

const figures = 'leader/README#figures-and-directives'
const anyRegister = 'officer/registers#petitions-tasks-and-other-registers'
const certification = 'officer/registers#certification'
const portal = 'officer/dossiers#enter-a-dossier-on-the-portal'

const byPage: Partial<Record<PageName, string>> = {
  home: 'officer/README',
  reminders: 'officer/README#start-with-today',
  inbox: 'officer/README#when-two-people-change-the-same-thing',
  stick: 'officer/README#send-data-by-usb-drive',
  cash: 'officer/dossiers#fees-and-the-days-cash',
  hamletNotices: 'officer/dossiers#tell-the-hamlets',
  portal,
  portalList: portal,
  list: anyRegister,
  new: anyRegister,
  record: anyRegister,
  import: 'officer/registers#excel',
  reports: 'officer/registers#reports',
  posters: 'officer/registers#the-notice-board',
  templates: 'officer/word#templates',
  households: 'officer/households',
  duplicates: 'officer/households#duplicates',
  person: 'office/privacy#a-citizens-request',
  morning: 'leader/README',
  approvals: 'leader/README',
  kpi: figures,
  figure: figures,
  directives: figures,
  book: 'leader/books',
  redating: 'office/clock#correct-the-dates-of-a-wrong-clock',
  scores: 'leader/scores',
  settings: 'office/officers',
  access: 'office/officers#the-access-log',
  machine: 'office/troubleshooting',
  communes: 'province/README#invite-the-communes',
  office: 'province/communes#late-and-silent-offices',
  asks: 'province/communes#questions',
  rules: 'province/communes#rules',
  roadmap: 'province/communes#the-roadmap',
  registers: 'province/registers',
  handedBack: 'province/backups#if-the-backups-lack-the-latest-decisions',
}

const bySetting: Record<string, string> = {
  officers: 'office/officers#roles-and-rights',
  hours: 'office/officers#office-hours-and-days-off',
  calendar: 'office/officers#office-hours-and-days-off',
  acts: 'office/officers#the-audit-log',
  access: 'office/officers#the-access-log',
  keys: 'office/protection',
  signin: 'office/signing-in',
  restricted: 'office/restricted',
  backup: 'office/backups',
  erasure: 'office/privacy#erase',
  machines: 'office/machines',
  province: 'office/machines#join-the-province',
  lost: 'office/lost-machine',
  tokens: 'office/officers#other-programs',
  api: 'office/officers#other-programs',
  numbering: 'officer/documents#consecutive-numbers',
  templates: 'officer/word#templates',
  suggestions: 'officer/registers#suggestions',
  portal,
  update: 'province/updates#what-happens-in-an-office',
  addresses: 'province/network#set-the-servers-address',
  public: 'province/citizens#the-public-side',
  openData: 'province/citizens#open-data',
  members: 'province/growing#run-three-members',
  centre: 'province/growing#the-centre',
  submissions: 'province/communes#submissions',
  sites: 'province/communes#late-and-silent-offices',
  alarms: 'province/communes#alarms',
  communeMergers: 'province/mergers',
  hamletMergers: 'province/mergers',
} satisfies Record<keyof typeof parts, string>

const byRegister: Record<string, string> = {
  dossiers: 'officer/dossiers',
  copies: certification,
  signatures: certification,
  transactions: certification,
  documents: 'officer/documents',
  province_documents: 'officer/documents#sending-to-other-offices',
  score_rules: 'leader/scores#the-formula',
  outgoing: 'officer/documents#the-outgoing-register',
  households: 'officer/households#the-registers',
  residents: 'officer/households#the-registers',
  damages: 'officer/disasters#affected-households',
  poverty_reviews: 'officer/households#the-registers',
  payments: 'officer/households#the-registers',
  pension_rules: 'officer/households#the-rules',
  directives: figures,
  province_directives: figures,
}

/** Pages and settings that mean something else on a server. */
const atProvince: Record<string, string> = {
  home: 'province/communes',
  kpi: 'province/communes#figures-and-reports',
  reports: 'province/communes#figures-and-reports',
  settings: 'province/README',
  officers: 'province/README#the-provinces-officers',
  backup: 'province/backups',
}

export const allTopics = [byPage, bySetting, byRegister, atProvince].flatMap((table) => Object.values(table))

const lookUp = (table: Record<string, string>, key = '') => (Object.hasOwn(table, key) ? table[key] : undefined)

/** A page that has no topic of its own gets the table of contents. */
export function topicOf({ page, collection, part }: Route, seat: Seat, atCentre = false): string {
  const ofCentre = atCentre ? lookUp(centreTopics, collection ?? page) : undefined
  if (ofCentre !== undefined) return ofCentre
  if (page === 'record' && collection === 'dossiers') return 'officer/dossiers#work-on-a-dossier'
  const ofServer = seat === 'province' ? lookUp(atProvince, part ?? page) : undefined
  const ofRegister = byPage[page] === anyRegister ? lookUp(byRegister, collection) : undefined
  return ofServer ?? ofRegister ?? lookUp(bySetting, part) ?? byPage[page] ?? 'README'
}
