// The table of the settings: each page, its row in the index, and the kinds of node that can use it.
import type { ComponentType } from 'react'
import { AccessPage } from '../../machine/accesslog/AccessPage'
import { SwitchesPage } from '../../office/suggest/SwitchesPage'
import type { Schema } from '../../base/api/types'
import { SendPage } from '../../server/uplink/SendPage'
import { MergersPage, MergersState } from '../../office/mergers/MergersPage'
import { SeriesPage, SeriesState } from '../../office/numbering/SeriesPage'
import { AlarmsPage } from '../../server/alarms/AlarmsPage'
import { SitesPage } from '../../server/watch/Sites'
import { OpenDataPage, OpenDataState } from '../../citizens/opendata/OpenDataPage'
import { OrderPage } from '../../office/portal/OrderPage'
import { ErasurePage, ErasureState } from '../../personal/privacy/ErasurePage'
import { ApiPage } from '../../machine/tokens/ApiPage'
import { TokensPage } from '../../machine/tokens/TokensPage'
import { KeysPage } from '../../machine/protection/KeysPage'
import { AddressesPage, AddressesState } from '../../peers/addresses/AddressesPage'
import { JoinPage } from '../../joining/provincejoin/JoinPage'
import { LostPage } from '../../server/province/LostPage'
import { MembersPage } from '../../server/members/MembersPage'
import { PublicPage, PublicState } from '../../citizens/lookup/PublicPage'
import { MarkingPage, MarkingState } from '../../personal/restricted/MarkingPage'
import { SignInRulesPage, SignInRulesState } from '../../machine/signin/RulesPage'
import { SubmissionsPage } from '../../office/submit/SubmissionsPage'
import { TemplatesPage, TemplatesState } from '../../office/templates/TemplatesPage'
import { ActsPage } from '../../machine/auditlog/ActsPage'
import { BackupPage } from '../../machine/backups/BackupPage'
import { CalendarPage } from '../../office/reception/calendar/CalendarPage'
import { HoursPage } from '../../office/reception/calendar/HoursPage'
import { MachinesPage } from '../../machine/machines/MachinesPage'
import { OfficersPage } from '../../machine/officers/OfficersPage'
import * as states from './states'
import { UpdatePage } from '../../machine/updates/UpdatePage'

/** An organisation, such as the Fatherland Front, is an office that joins no province. */
export type NodeKind = 'commune' | 'organisation' | 'province' | 'centre'

type View = ComponentType<{ schema: Schema }>
type Part = { Page: View; State: View; at: NodeKind[] }

const offices: NodeKind[] = ['commune', 'organisation']
const belowCentre: NodeKind[] = [...offices, 'province']
const everywhere: NodeKind[] = [...belowCentre, 'centre']

/** By the last part of their address. */
export const parts = {
  officers: { Page: OfficersPage, State: states.OfficersState, at: everywhere },
  hours: { Page: HoursPage, State: states.HoursState, at: offices },
  calendar: { Page: CalendarPage, State: states.CalendarState, at: offices },
  numbering: { Page: SeriesPage, State: SeriesState, at: ['commune'] },
  keys: { Page: KeysPage, State: states.KeysState, at: everywhere },
  signin: { Page: SignInRulesPage, State: SignInRulesState, at: everywhere },
  restricted: { Page: MarkingPage, State: MarkingState, at: ['commune', 'province'] },
  backup: { Page: BackupPage, State: states.BackupState, at: everywhere },
  acts: { Page: ActsPage, State: states.AuditState, at: everywhere },
  access: { Page: AccessPage, State: states.AccessState, at: everywhere },
  erasure: { Page: ErasurePage, State: ErasureState, at: offices },
  update: { Page: UpdatePage, State: states.UpdateState, at: offices },
  machines: { Page: MachinesPage, State: states.MachinesState, at: offices },
  province: { Page: JoinPage, State: states.ProvinceState, at: ['commune'] },
  portal: { Page: OrderPage, State: states.PortalState, at: ['commune'] },
  suggestions: { Page: SwitchesPage, State: states.SuggestionsState, at: offices },
  addresses: { Page: AddressesPage, State: AddressesState, at: ['province', 'centre'] },
  public: { Page: PublicPage, State: PublicState, at: ['province'] },
  members: { Page: MembersPage, State: states.MembersState, at: ['province', 'centre'] },
  centre: { Page: SendPage, State: states.CentreState, at: ['province'] },
  submissions: { Page: SubmissionsPage, State: states.SubmissionsState, at: ['province'] },
  lost: { Page: LostPage, State: states.FleetState, at: ['province', 'centre'] },
  communeMergers: { Page: MergersPage, State: MergersState, at: ['province'] },
  hamletMergers: { Page: MergersPage, State: MergersState, at: offices },
  templates: { Page: TemplatesPage, State: TemplatesState, at: belowCentre },
  openData: { Page: OpenDataPage, State: OpenDataState, at: ['province'] },
  sites: { Page: SitesPage, State: states.SitesState, at: ['province'] },
  alarms: { Page: AlarmsPage, State: states.AlarmsState, at: ['province', 'centre'] },
  tokens: { Page: TokensPage, State: states.TokensState, at: belowCentre },
  api: { Page: ApiPage, State: states.ApiState, at: belowCentre },
} satisfies Record<string, Part>

type PartId = keyof typeof parts

export const isPart = (id: string | undefined): id is PartId => id !== undefined && Object.hasOwn(parts, id)

/**
 * The index: its groups, their topics, and each topic's rows, the most used first. No kind of node has more than twelve
 * topics. A name is a part, or else a register of the settings. "rules" leads to the province's rules, and "*" stands
 * for every register that isn't named here, such as those that a province adds.
 */
export const groups = {
  office: [
    ['office', 'code_items', 'targets'],
    ['officers', 'departments', 'signin'],
    ['hamlets', 'hamletMergers'],
    ['calendar', 'hours'],
  ],
  work: [
    ['own_procedures', 'terms', 'pension_rules', 'score_rules', 'suggestions', 'import_words', '*'],
    ['copy_fees', 'attestation_fees', 'attestation_wordings'],
    ['numbering', 'templates', 'slip_forms'],
  ],
  communes: [['rules'], ['lost', 'sites', 'alarms'], ['communeMergers']],
  safety: [['backup'], ['keys', 'restricted', 'erasure'], ['acts', 'access']],
  connections: [
    ['machines', 'update'],
    ['addresses', 'members'],
    ['public', 'openData'],
    ['province', 'centre', 'portal', 'submissions', 'tokens', 'api'],
  ],
} as const

/** Registers that are edited on one of the parts, and so have no row and no list of their own. */
export const partOfRegister: Record<string, PartId> = {
  office_days: 'calendar',
  office_hours: 'hours',
  portal_form: 'portal',
  portal_words: 'portal',
  suggestions: 'suggestions',
}
