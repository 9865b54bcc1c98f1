// What the pages know of the series of consecutive numbers.
import { useQuery } from '@tanstack/react-query'
import type { Schemas } from '../../../base/api/calls'
import { useApi, useNode, useSchema } from '../../../base/api/queries'
import { codeText } from '../../../feature/fields/FieldValue'
import { useWords } from '../../../base/i18n'
import { numberingCalls } from './calls'
import { numberingTexts } from './texts'

export type Series = Schemas['NumberSeries']

/** The key is below that of the records, so it is read again whenever they change. A province has no series. */
export function useNumbering() {
  const role = useNode().data?.role
  return useQuery({
    queryKey: ['records', 'numbering'],
    queryFn: useApi(numberingCalls).numbering,
    enabled: role !== undefined && role !== 'province',
    refetchInterval: 60_000,
  })
}

/** Whether a series gives nothing until somebody confirms its last number on this machine. */
export const needsConfirmation = (series: Series) => series.confirmable && series.state !== 'ready'

export const padded = (number: number) => String(number).padStart(2, '0')

/** An administrator sees no registers, so their names don't come from the schema. */
export function useSeriesName(): (series: Series) => string {
  const { t, language } = useWords(numberingTexts)
  const kinds = useSchema().data?.code_lists.LoaiVanBanDi ?? null
  return (series) =>
    series.kinds.length > 0
      ? series.kinds.map((kind) => codeText(kinds, kind, language)).join(', ')
      : t(series.register === 'documents' ? 'numbering.incoming' : 'numbering.outgoing')
}

/** One sentence on who gives a series' numbers, or on what it waits for. */
export function useSeriesState(): (series: Series) => string {
  const { t } = useWords(numberingTexts)
  return ({ state, confirmable, holder_name: name, holder_confirmed, doubted }) => {
    if (state === 'ready' && doubted === true) return t('numbering.state.doubted')
    if (state === 'unheld' && confirmable) return t('numbering.state.unstarted')
    if (state === 'elsewhere' && name === '') return t('numbering.state.gone')
    if (state === 'elsewhere' && !holder_confirmed) return t('numbering.state.unconfirmed', { name })
    return t(`numbering.state.${state}`, { name })
  }
}
