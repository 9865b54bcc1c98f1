// Figures, and the records behind them.
import type { Schemas, Transport } from '../../base/api/calls'
import type { Move, Task } from '../../base/api/types'

export type Cover = Schemas['OverviewCover']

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
export type Period = Schemas['OverviewPeriod']
export type Reach = Schemas['OverviewReach']
export type LeaderRow = Omit<Schemas['LeaderRow'], 'task' | 'steps'> & { task: Task; steps: Move[] }
type LeaderRows = Omit<Schemas['LeaderRows'], 'rows'> & { rows: LeaderRow[] }

export const dimensions = ['hamlet', 'department', 'kind', 'officer'] as const
/** A figure can be split by sector too, but a directive goes to a sector's procedures. */
export const splits = ['sector', ...dimensions] as const
type Dimension = (typeof splits)[number]
export type Question = { period?: string; commune?: string; by?: Dimension; key?: string }

export const overviewCalls = ({ client, run }: Transport) => ({
  figureSet: (id: string, query: Question) =>
    run(client.GET('/api/v0/overview/sets/{id}', { params: { path: { id }, query } })),
  explainFigure: (id: string, query: Question) =>
    run(client.GET('/api/v0/figures/{id}', { params: { path: { id }, query } })),
  figureFindings: () => run(client.GET('/api/v0/overview/findings')),
  figureRows: (id: string, query: Question & { skip: number; limit: number }) =>
    run<LeaderRows>(client.GET('/api/v0/figures/{id}/rows', { params: { path: { id }, query } })),
  figuresByCommune: (figures: string[], query: Omit<Question, 'commune'>) =>
    run(client.GET('/api/v0/overview/communes', { params: { query: { ...query, figures: [figures.join(',')] } } })),
  leaderRows: (of: 'overdue' | 'urgent' | 'approvals', limit: number) =>
    run<LeaderRows>(
      of === 'approvals'
        ? client.GET('/api/v0/overview/approvals', { params: { query: { limit, mine: true } } })
        : client.GET(`/api/v0/overview/${of}`, { params: { query: { limit } } }),
    ),
})
