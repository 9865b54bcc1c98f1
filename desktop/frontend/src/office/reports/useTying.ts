// The clerk's choices for a template, and the node's preview of what they would count.
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../base/api/queries'
import { type FormSource, type ReportLine, type ReportTrial, type Tie, reportsCalls } from './calls'

/** `id` tells one chosen file from the next without comparing their contents. */
export type Template = { id: number; name: string; workbook: string; source?: FormSource }

/** `changed` are all ties once the clerk has changed one. */
export function useTying(
  { id, workbook }: Template,
  trial: ReportTrial | undefined,
  changed: Tie[] | undefined,
  setChanged: (ties: Tie[]) => void,
) {
  const api = useApi(reportsCalls)
  const preview = useQuery({
    queryKey: ['template', id, changed, trial],
    queryFn: () => api.previewReport({ workbook, ...(changed && { ties: changed }), ...(trial && { trial }) }),
    placeholderData: keepPreviousData,
    staleTime: Infinity,
    gcTime: 0,
    retry: false,
  })
  // A failed preview leaves the last good one on the screen, so that no choice is lost.
  const [page, setPage] = useState(preview.data)
  if (preview.data !== undefined && preview.data !== page) setPage(preview.data)
  const served = page?.tying?.lines ?? []
  const ties = changed ?? served.filter(({ chosen }) => chosen).map(({ tie }) => tie)
  return {
    page,
    ties,
    lines: withChoices(served, ties),
    error: preview.error,
    counting: preview.isFetching,
    choose: (tie: Tie) => setChanged([...ties.filter(({ line }) => line !== tie.line), tie]),
  }
}

/** Shows choices at once, before the node has answered. A choice of only a type leaves the proposal as it is. */
export function withChoices(lines: ReportLine[], ties: Tie[]): ReportLine[] {
  return lines.map((line) => {
    const own = ties.find((tie) => tie.line === line.tie.line)
    if (own === undefined) return line
    if (own.confirmed === true) return { ...line, tie: own, waits: false }
    const { type: _served, ...proposal } = line.tie
    return { ...line, tie: own.edited === true ? own : { ...proposal, ...(own.type && { type: own.type }) } }
  })
}

/** The next line that waits for the clerk after the one with a key, going round to the first. */
export function nextWaiting(lines: ReportLine[], after: string | null) {
  const from = lines.findIndex(({ tie }) => tie.line === after) + 1
  return [...lines.slice(from), ...lines.slice(0, from)].find(({ waits }) => waits)
}

type Change = { [Key in keyof Tie]?: Tie[Key] | '' | undefined }

/** A tie with some parts replaced or, where they are empty, removed. */
export const changedTie = (tie: Tie, change: Change) =>
  Object.fromEntries(
    Object.entries({ ...tie, ...change }).filter(([, value]) => value !== undefined && value !== '' && value !== false),
  ) as Tie

/** Choosing a type doesn't adopt what is only proposed to be counted. */
export const withType = (tie: Tie, type: Change['type']) =>
  changedTie(tie.confirmed || tie.edited ? tie : { line: tie.line }, { type })
