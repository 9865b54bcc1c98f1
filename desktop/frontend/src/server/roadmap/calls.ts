// Calls for the roadmap and its waves.
import { at, type Schemas, type Transport } from '../../base/api/calls'

export type Roadmap = Schemas['Roadmap']
export type RoadmapOrder = Schemas['RoadmapOrder']
export type Phase = Schemas['Phase']
export type PhaseCheck = Schemas['PhaseCheck']
export type CommunePhase = Schemas['CommunePhase']
export type Lack = Schemas['Lack']
export type Rollout = Schemas['RolloutShown']
export type ReleaseProgress = Schemas['ReleaseProgress']
export type ReleaseCommune = Schemas['ReleaseCommune']
export type RolloutEvent = Schemas['RolloutEvent']
export type OfficeNews = Schemas['OfficeNews']
export type RoadmapProgress = Schemas['RoadmapProgress']
export type ProvinceProgress = Schemas['ProvinceProgress']
export type RegionSplit = Schemas['RegionSplit']
export type CommuneCounts = Schemas['CommuneCounts']
export type SplitFigure = Schemas['SplitFigure']
export type PhaseTarget = Schemas['PhaseTarget']

export const roadmapCalls = ({ client, run }: Transport) => ({
  roadmap: () => run(client.GET('/api/v0/province/roadmap')),
  release: (version: string) => run(client.GET('/api/v0/province/release', { params: { query: { version } } })),
  steerRoadmap: (body: RoadmapOrder) => run(client.POST('/api/v0/province/roadmap', { body })),
  roadmapProgress: () => run(client.GET('/api/v0/province/progress')),
  setPhaseTarget: (body: Schemas['TargetRequest']) => run(client.POST('/api/v0/centre/targets', { body })),
  tellTrouble: (id: string, text: string) =>
    run(client.PUT('/api/v0/roadmap/{id}/trouble', { ...at({ id }), body: { text } })),
})
