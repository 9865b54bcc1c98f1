// What the bar asks of the library. The first page loads this, and the rest only when an article is found.
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import { lazyComponent } from '../../base/loading'
import { useAtCentre } from '../../feature/network/level'
import { lawCalls, lawKey } from './calls'

export const BarArticles = lazyComponent(() => import('./BarArticles'), 'BarArticles', { quiet: true })

/** Fewer words are a name or a number, and so may be up to five. */
const fewestWords = { ofRule: 3, ofAnyQuestion: 6 }

/**
 * Asks the library, unless the bar `isSure` of something other than a procedure and the words aren't about a rule. What
 * is cited `leads`, and so do the articles for a rule if nothing else is sure.
 */
export function useBarLaw(question: string, enabled: boolean, isSure: boolean, isProcedure: boolean) {
  const api = useApi(lawCalls)
  const words = question.split(/\s+/).length
  const mayBeNumber = /\d[/-]\d*\/?\p{L}|^\p{L}+ ?\d/u.test(question)
  const asks = !useAtCentre() && enabled && (words >= fewestWords.ofRule || isProcedure || mayBeNumber)
  const onlyRule = !isProcedure && (isSure || words < fewestWords.ofAnyQuestion)
  const query = useQuery({
    queryKey: [...lawKey, 'bar', question, onlyRule],
    queryFn: async ({ signal }) => ({
      question,
      ...(await api.searchLaw({ question, limit: 3, only_rule: onlyRule }, signal)),
    }),
    enabled: asks,
    placeholderData: (last) => last,
  })
  const { hits = [], cited = false, rule = false } = (asks ? query.data : undefined) ?? {}
  return {
    hits,
    cited,
    leads: hits.length > 0 && (cited || (rule && !isSure)),
    stale: query.data?.question !== question,
  }
}
