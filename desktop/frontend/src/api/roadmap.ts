// Calls for the roadmap and its waves.
import type { Client } from 'openapi-fetch'
import type { components, paths } from './schema'

type Schemas = components['schemas']
export type Roadmap = Schemas['Roadmap']
export type RoadmapOrder = Schemas['RoadmapOrder']
export type Phase = Schemas['Phase']
export type PhaseCheck = Schemas['PhaseCheck']
export type CommunePhase = Schemas['CommunePhase']
export type Lack = Schemas['Lack']
export type Rollout = Schemas['RolloutShown']
export type RolloutEvent = Schemas['RolloutEvent']
export type OfficeNews = Schemas['OfficeNews']

type Run = <T>(call: Promise<{ data?: unknown; error?: unknown; response: Response }>) => Promise<T>

export const roadmapCalls = (client: Client<paths>, run: Run) => ({
  roadmap: () => run<Roadmap>(client.GET('/api/v0/province/roadmap')),
  steerRoadmap: (body: RoadmapOrder) => run<undefined>(client.POST('/api/v0/province/roadmap', { body })),
  tellTrouble: (id: string, text: string) =>
    run<undefined>(client.PUT('/api/v0/roadmap/{id}/trouble', { params: { path: { id } }, body: { text } })),
})
