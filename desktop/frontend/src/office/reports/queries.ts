import { keepPreviousData, useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { base64Of } from '../../base/api/base64'
import { Problem } from '../../base/api/problem'
import { useApi, useNode, useRights } from '../../base/api/queries'
import type { Translate } from '../../base/i18n'
import { saveFile } from '../../base/ui/saveFile'
import { useKeepsHouseholds } from '../people/households/rights'
import { type Report, type ReportCell, type ReportPage, type Which, reportsCalls } from './calls'
import type { reportsFirstTexts } from './texts.first'

/** The hamlets' news takes longer to find, so only the list of reports asks for it. */
export function useReports(enabled = true, news = false) {
  const api = useApi(reportsCalls)
  return useQuery({ queryKey: ['records', 'reports', news], queryFn: () => api.reports(news), enabled })
}

/** False at an office that is known to work alone, where a report is recorded and printed instead of sent. */
export function useHasProvince() {
  const node = useNode().data
  return node?.province !== '' || node.role === 'province'
}

/** Whether a report's figures are recorded at the office instead of sent. */
export function useUnsent({ disaster, own }: Report) {
  return (!useHasProvince() && disaster) || own === true
}

/** The label of the button that reopens a report. */
export const againOf = ({ own }: Report) => (own ? 'reports.own.again' : 'reports.again')

/** A commune's disaster reports, or null for somebody who can't have any. */
export function useOwnDisasters() {
  const { may } = useRights()
  const enabled = useKeepsHouseholds() && may('read')
  const { data = [] } = useReports(enabled)
  return enabled ? data.filter(({ disaster }) => disaster) : null
}

/** The disasters on the built-in form, the latest first. */
export function useKnownDisasters() {
  const { data = [] } = useReports()
  return data.filter(({ began_ms: began }) => began !== undefined).sort((a, b) => b.id.localeCompare(a.id))
}

export function useReport(id: string, which: Which) {
  const api = useApi(reportsCalls)
  return useQuery({
    queryKey: ['records', 'report', id, which],
    queryFn: () => api.report(id, which),
    placeholderData: keepPreviousData,
  })
}

/** Runs a report's changes one after another, and shows the report that each answers with. */
export function useReportChange(id: string) {
  const client = useQueryClient()
  const queryKey = ['records', 'report', id, {}]
  return useMutation({
    scope: { id },
    mutationFn: (call: () => Promise<ReportPage>) => call(),
    onSuccess: async (page) => {
      await client.cancelQueries({ queryKey, exact: true }) // it may have been read before the change
      client.setQueryData(queryKey, page)
    },
    onError: () => client.invalidateQueries({ queryKey }),
  })
}

/** Saves the report as a workbook with the given name, once its pending changes have been made. */
export function useDownload(id: string, which: Which) {
  const api = useApi(reportsCalls)
  return useMutation({
    scope: { id },
    mutationFn: async (name: string) => saveFile(await api.reportWorkbook(id, which), `${name.slice(0, 100)}.xlsx`),
  })
}

export const cellsOf = (page: ReportPage) => page.blocks.flatMap(({ rows }) => rows.flatMap(({ cells }) => cells))

/** How many of the cells that take a figure come from where. */
export function tally(page: ReportPage) {
  const figures = cellsOf(page).flatMap(({ input }) =>
    input?.kind === 'number' || input?.kind === 'rate' ? [input.origin] : [],
  )
  const count = (origin: string) => figures.filter((own) => own === origin).length
  return { all: figures.length, register: count('register'), last: count('last'), empty: count('empty') }
}

/** The page without the rows that a list has to spare. A list without any entry keeps them. */
export function withoutSpareRows(page: ReportPage): ReportPage {
  const blocks = page.blocks.map((block) => {
    const used = block.rows.filter(({ cells }) => cells.some(({ input }) => input?.value))
    return block.next_row !== undefined && used.length > 0 ? { ...block, rows: used } : block
  })
  return { ...page, blocks }
}

export const waitsForHamlets = (page: ReportPage, { input }: ReportCell) =>
  page.hamlets !== undefined && input?.value === 'Đang thống kê'

/** The names of the number cells that the officer has answered in words, which no sum includes. */
export const answeredInWords = (page: ReportPage) =>
  cellsOf(page)
    .filter((cell) => !waitsForHamlets(page, cell))
    .flatMap(({ input }) =>
      input?.kind === 'number' && input.origin === 'typed' && !input.fault && !/^(≥ )?-?\d+(,\d+)?$/.test(input.value)
        ? [input.name]
        : [],
    )

const maxBytes = 512 << 10

/** A workbook as JSON carries it. */
export async function encoded(file: File, t: Translate<typeof reportsFirstTexts>): Promise<string> {
  if (file.size > maxBytes) throw new Problem('too_large', 413, t('reports.tooLarge'))
  return base64Of(file)
}

/** An input's value with its thousands separated, if it is an amount or its cell's format does only that. */
export function groupedValue({ text, input, amount }: ReportCell) {
  const value = input?.value ?? ''
  if (amount === true && input?.fault === undefined) return withSeparators(value)
  return text.replaceAll('.', '') === value ? text : value
}

/** A number, such as "488000,5" or "≥ 1250", with its thousands separated. */
export const withSeparators = (value: string) =>
  value.replace(/^(≥ )?-?\d+/, (whole) => whole.replace(/\d(?=(\d{3})+$)/g, '$&.'))
