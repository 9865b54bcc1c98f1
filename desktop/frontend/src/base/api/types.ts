// The one place where the UI's words meet the generated types of the HTTP API.
// schema.d.ts comes from openapi.json (`npm run gen:api`); what JSON Schema
// leaves open (a field's value depends on the pack) is narrowed here.
import type { Schemas } from './calls'

/** A field's value as it travels. Dates are "2026-11-23", moments are UTC text, missing is null. */
export type Value = string | number | boolean | string[] | null
export type Values = Record<string, Value>

export type Label = Schemas['Label']
export type Preview = Schemas['Preview']
export type DateDecision = Schemas['DateDecision']
export type MisdatedRecord = Schemas['MisdatedRecord']
export type Cash = Schemas['Cash']
export type Officer = Schemas['OfficerBody']
export type SignedIn = Schemas['SignedIn']
export type Session = Schemas['Session']
export type Right = Session['rights'][number]
export type SeparateRight = NonNullable<Session['withheld']>[number]
export type OfficerReview = Schemas['OfficerReview']
export type NameCollision = Schemas['NameCollision']
export type CollisionDecision = Schemas['CollisionDecision']
export type OfficeOfficer = Schemas['OfficeOfficer']
export type OfficerFields = Schemas['OfficerFields']
export type OfficeUpdate = Schemas['OfficeUpdate']
export type BackupMade = Schemas['BackupMade']
export type ProvinceCommunes = Schemas['ProvinceCommunes']
export type ProvinceMachine = Schemas['ProvinceMachine']
export type Revoked = Schemas['Revoked']
export type Acts = Schemas['Acts']
export type ProvinceCommune = Schemas['ProvinceCommune']
export type ProvinceOffices = Schemas['ProvinceOffices']
export type Office = Schemas['Office']
export type OfficeNeed = Schemas['OfficeNeed']
export type OfficeHistory = Schemas['OfficeHistory']
export type OfficeMachine = Schemas['OfficeMachine']
export type Expected = Schemas['Expected']
export type InviteOrder = Schemas['InviteOrder']
export type Certifying = Schemas['Certifying']
export type ProvinceFounding = Schemas['ProvinceFounding']
export type ConnectionChange = Schemas['ConnectionChange']
export type Way = Schemas['Way']
export type Joining = Schemas['JoiningState']
export type Calendar = Schemas['Calendar']
export type OfficeWeek = Schemas['OfficeWeek']
export type OfficeHours = Schemas['OfficeHours']
export type Invitation = Schemas['Invitation']
export type Entering = Schemas['Entering']
export type EnterOrder = Schemas['EnterOrder']
export type Arriving = Schemas['Arriving']
export type SignInCode = Schemas['Code']
export type NodeState = Schemas['Node']
export type Peer = Schemas['Peer']
export type StickPlace = Schemas['StickPlace']
export type StickPlaces = Schemas['StickPlaces']
export type StickReader = Schemas['StickReader']
export type StickContents = Schemas['StickContents']
export type StickFile = Schemas['StickFile']
export type StickOrder = Schemas['StickOrder']
export type StickSwapped = Schemas['StickSwapped']
export type Schema = Schemas['Schema']
export type Collection = Schemas['Collection']
export type Field = Schemas['Field']
export type CodeList = Schemas['CodeList']
export type NextCopy = Schemas['Next']
export type Confidence = Field['confidence']
export type MachineAttendance = Schemas['MachineAttendance']
export type CoveredDevice = Schemas['CoveredDevice']
export type RecordFile = Schemas['RecordFile']
export type Tick = Schemas['Record']['tick']
/** The ticks that are searched by; a record that a checkpoint covers is among those that the province has. */
export type SearchedTick = NonNullable<Schemas['SearchBody']['tick']>
export type Load = Schemas['Load']

export type Filter = Omit<Schemas['Filter'], 'value'> & { value?: string | number | boolean }
export type Search = Omit<Schemas['SearchBody'], 'filters'> & { filters?: Filter[] }
export type Sibling = Omit<Schemas['Sibling'], 'value'> & { value: Value }
export type Cell = { conflict: boolean; siblings: Sibling[] }
export type Rec = Omit<Schemas['Record'], 'values' | 'cells'> & {
  values: Values
  cells?: Record<string, Cell>
}
export type Page = Omit<Schemas['Page'], 'items'> & { items: Rec[] }
export type Today = Omit<Schemas['Today'], 'tasks'> & { tasks: Task[] }
export type Heap = Schemas['Heap']['id']
export type Task = Omit<Schemas['Task'], 'next'> & { next: Move | null }
export type Accents = Schemas['Accents']
export type Sureness = Schemas['Sureness']
export type FoundGroup = Schemas['FindGroup']
export type FoundItem = Schemas['FindItem']
export type PersonOf = Omit<Schemas['PersonOf'], 'tasks'> & { tasks: Task[] }
export type DeletedPage = Omit<Schemas['Deleted'], 'items'> & { items: Rec[] }
export type Said = Omit<Schemas['Said'], 'value'> & { value?: Value }
export type Past = Omit<Schemas['Past'], 'value'> & { value?: Value }
export type Wrote = Omit<Schemas['Wrote'], 'value' | 'replaced'> & { value?: Value; replaced: Past[] }
export type Saved = Omit<Schemas['Saved'], 'wrote'> & { wrote: Wrote[] }
export type History = Omit<Schemas['History'], 'saves'> & { saves: Saved[] }
export type OpenFinding = Schemas['OpenFinding']
export type InboxKind = Schemas['InboxItem']['kind']
export type InboxCounts = Schemas['InboxCounts']
export type InboxItem = Omit<Schemas['InboxItem'], 'wrote'> & { wrote: Said[] }
export type Inbox = Omit<Schemas['Inbox'], 'items'> & { items: InboxItem[] }
export type Place = Schemas['SetupCommune']
export type Founding = Schemas['Founding']
export type ProcedureFound = Schemas['FoundProcedure']
export type Procedure = Schemas['Procedure']
export type Promised = Schemas['Promise']
export type DueAnswer = Schemas['Due']
export type Person = Schemas['Person']
export type TakenStep = Schemas['TakenStep']
export type Move = Omit<Schemas['PossibleMove'], 'values'> & { values: Values }
export type ListChange = Omit<Schemas['ListChange'], 'ours' | 'theirs'> & { ours: Value; theirs: Value }
export type ListLine = Omit<Schemas['ListLine'], 'changes'> & { changes: ListChange[] }
/** What a list of the official system says beside the dossiers here. */
export type Comparison = Omit<Schemas['Comparison'], 'lines'> & { lines: ListLine[] }
export type Taken = Schemas['Taken']
export type Whose = NonNullable<Schemas['SearchBody']['whose']>
export type Links = Schemas['Links']
export type LinkGroup = Schemas['LinkGroup']
export type LinkProgress = Schemas['LinkProgress']
export type Reminders = Schemas['Reminders']
export type Reminder = Schemas['Reminder']
export type FieldProblem = { location: string; message: string }

/** What every component of a register is given. */
export type CollectionProps = { schema: Schema; collection: Collection }
