// Figures, the records behind them, and directives.
import { at, type Http, type Run, type Schemas } from './calls'
import { keyed } from './idempotency'
import type { Move, Task } from './types'

export type About = Schemas['OverviewAbout']
export type Amount = Schemas['OverviewAmount']
export type Board = Schemas['OverviewBoard']
export type Card = Schemas['OverviewCard']
export type Usual = Schemas['OverviewUsual']
export type Breakdown = Schemas['OverviewBreakdown']
export type Contribution = Schemas['OverviewContribution']
export type Finding = Schemas['OverviewFinding']
export type Coverage = Schemas['OverviewCoverage']
export type Gap = Schemas['OverviewGap']
export type Explanation = Schemas['OverviewExplanation']
export type CommuneFigures = Schemas['OverviewOffice']
export type UnitTile = Schemas['UnitTile']
export type Period = Schemas['OverviewPeriod']
export type Reach = Schemas['OverviewReach']
export type Directive = Schemas['DirectivesDirective']
export type DirectiveDraft = Schemas['DirectivesDraft']
export type DirectiveStep = Schemas['DirectiveStep']['step']
export type Effect = Schemas['DirectivesEffect']
export type Comparison = Schemas['DirectivesComparison']
export type LeaderRow = Omit<Schemas['LeaderRow'], 'task' | 'steps'> & { task: Task; steps: Move[] }
type LeaderRows = Omit<Schemas['LeaderRows'], 'rows'> & { rows: LeaderRow[] }

export const dimensions = ['hamlet', 'department', 'kind', 'officer'] as const
/** A figure can be split by sector too, but a directive goes to a sector's procedures. */
export const splits = ['sector', ...dimensions] as const
type Dimension = (typeof splits)[number]
export type Question = { period?: string; commune?: string; by?: Dimension; key?: string }

export const figureCalls = (client: Http, run: Run) => ({
  figureSet: (id: string, query: Question) =>
    run(client.GET('/api/v0/overview/sets/{id}', { params: { path: { id }, query } })),
  explainFigure: (id: string, query: Question) =>
    run(client.GET('/api/v0/figures/{id}', { params: { path: { id }, query } })),
  figureFindings: () => run(client.GET('/api/v0/overview/findings')),
  figureRows: (id: string, query: Question & { skip: number; limit: number }) =>
    run<LeaderRows>(client.GET('/api/v0/figures/{id}/rows', { params: { path: { id }, query } })),
  figuresByCommune: (figures: string[], query: Omit<Question, 'commune'>) =>
    run(client.GET('/api/v0/overview/communes', { params: { query: { ...query, figures: [figures.join(',')] } } })),
  unitTiles: () => run(client.GET('/api/v0/overview/tiles')),
  leaderRows: (of: 'overdue' | 'urgent' | 'approvals', limit: number) =>
    run<LeaderRows>(client.GET(`/api/v0/overview/${of}`, { params: { query: { limit } } })),
  directives: (limit: number) => run(client.GET('/api/v0/directives', { params: { query: { limit } } })),
  directive: (id: string) => run(client.GET('/api/v0/directives/{id}', at({ id }))),
  overviewDirectives: (limit: number) =>
    run(client.GET('/api/v0/overview/directives', { params: { query: { limit } } })),
  overviewDirective: (id: string) => run(client.GET('/api/v0/overview/directives/{id}', at({ id }))),
  previewDirective: (body: DirectiveDraft) => run(client.POST('/api/v0/directives/preview', { body })),
  issueDirective: (body: DirectiveDraft, key: string) =>
    run(client.POST('/api/v0/directives', { body, ...keyed(key) })),
  stepDirective: (id: string, step: DirectiveStep) =>
    run(client.PATCH('/api/v0/directives/{id}', { ...at({ id }), body: { step } })),
})
