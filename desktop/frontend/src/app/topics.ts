// Which part of the manual explains each page. A topic is an English page of docs, with a heading's anchor.
import type { Seat } from '../base/api/seat'
import type { Route } from '../base/ui/router'
import { parts } from './settings/parts'
import { routeFiles } from './folders'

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

const byPage: Record<string, string> = {
  ...Object.fromEntries(routeFiles.flatMap(({ topics = {} }) => Object.entries(topics))),
  home: 'officer/README',
  list: anyRegister,
  new: anyRegister,
  record: anyRegister,
  import: 'officer/registers#excel',
  settings: 'office/officers',
}

const bySetting = Object.fromEntries([...parts].map(([id, { topic }]) => [id, topic]))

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
  if (page === 'home' && seat === 'leader') return 'leader/README'
  if (page === 'record' && collection === 'dossiers') return 'officer/dossiers#work-on-a-dossier'
  const ofServer = seat === 'province' ? lookUp(atProvince, part ?? page) : undefined
  const ofRegister = byPage[page] === anyRegister ? lookUp(byRegister, collection) : lookUp(byRegister, part)
  return ofServer ?? ofRegister ?? lookUp(bySetting, part) ?? byPage[page] ?? 'README'
}
