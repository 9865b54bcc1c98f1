// Officers' score sheets, their catalogue of products, and a province's counts.
import { at, type Schemas, type Transport } from '../../base/api/calls'

export type ScoreRow = Schemas['ScoreRow']
export type ScoreSheet = Schemas['ScoreSheet']
export type ScoreLine = Schemas['ScoreLine']
export type ScoreRequest = Schemas['ScoreRequest']
export type ScoreSetup = Schemas['ScoreSetup']
export type ScoreChoice = Schemas['ScoreChoice']
export type ScoreCount = Schemas['ScoreCount']
export type ScoreProduct = Schemas['ScoreProduct']
export type CataloguePreview = Schemas['ScoreWorkbookPreview']
export type CatalogueFile = Schemas['ScoreCatalogueFile']

export const scoresCalls = ({ client, run }: Transport) => ({
  scoreTable: (period: string) => run(client.GET('/api/v0/scores/{period}', at({ period }))),
  scoreSheet: (period: string, officer: string) =>
    run(client.GET('/api/v0/scores/{period}/{officer}', at({ period, officer }))),
  scoreStep: (period: string, officer: string, body: ScoreRequest) =>
    run(client.POST('/api/v0/scores/{period}/{officer}/steps', { ...at({ period, officer }), body })),
  previewScore: (period: string, officer: string, body: Schemas['ScoreAssessment']) =>
    run(client.POST('/api/v0/scores/{period}/{officer}/preview', { ...at({ period, officer }), body })),
  scoreForm: (period: string, officer: string) =>
    run(client.POST('/api/v0/scores/{period}/{officer}/form', at({ period, officer }))),
  scoresWaiting: () => run(client.GET('/api/v0/scoring/waiting')),
  scoreSetup: () => run(client.GET('/api/v0/scoring')),
  chooseScoring: (body: { choices: Record<string, string>; from?: string }) =>
    run(client.PUT('/api/v0/scoring', { body })),
  previewCatalogue: (content: string) => run(client.POST('/api/v0/scoring/catalogue/preview', { body: { content } })),
  importCatalogue: (body: CatalogueFile) => run(client.POST('/api/v0/scoring/catalogue', { body })),
  scoreCounts: (period: string) => run(client.GET('/api/v0/province/scores/{period}', at({ period }))),
  previewProvinceCatalogue: (content: string) =>
    run(client.POST('/api/v0/province/scoring/catalogue/preview', { body: { content } })),
  sendCatalogue: (body: CatalogueFile) => run(client.POST('/api/v0/province/scoring/catalogue', { body })),
})
