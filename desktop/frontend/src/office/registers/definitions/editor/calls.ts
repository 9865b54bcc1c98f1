// Making and changing a province's register.
import type { Schemas, Transport } from '../../../../base/api/calls'
import type { Schema } from '../../../../base/api/types'

export type Definition = Schemas['RegisterDefinition']
export type DefinedField = Schemas['RegisterField']
export type FieldType = DefinedField['type']
export type Choice = Schemas['RegisterChoice']
export type Count = Schemas['RegisterCount']
export type CountCondition = Schemas['RegisterCondition']
export type BuiltInRegister = Schemas['RegisterBuiltIn']
export type DefinitionProblem = Schemas['RegisterProblem']
export type Catalog = Schemas['RegisterCatalog']
export type Recipients = Omit<Schemas['RegisterSending'], 'revision'>
export type DroppedList = Schemas['ProposalList']
export type Proposal = Schemas['ProposalProposal']
export type ProposalSource = Schemas['ProposalSource']
export type Trial = Schemas['ProposalTrial']
export type Checked = Omit<Schemas['RegisterChecked'], 'preview'> & { preview: Schema | null }

export const editorCalls = ({ client, run }: Transport) => ({
  checkDefinition: (body: Definition) => run<Checked>(client.POST('/api/v0/definitions/check', { body })),
  saveDefinition: (definition: Definition, revision: string) =>
    run(client.POST('/api/v0/definitions/drafts', { body: { definition, revision } })),
  writeDefinition: (body: Definition) => run(client.POST('/api/v0/definitions/write-yaml', { body })),
  readDefinition: (yaml: string) => run(client.POST('/api/v0/definitions/read-yaml', { body: { yaml } })),
  proposeDefinition: (body: DroppedList) => run(client.POST('/api/v0/definitions/propose', { body })),
  tryDefinition: (definition: Definition, list: DroppedList) =>
    run(client.POST('/api/v0/definitions/try', { body: { definition, list } })),
})
