// The articles of law that the bar finds.
import { Combobox } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { useAtCentre } from '../../feature/network/level'
import css from '../reception/today/find.module.css'
import { lawCalls, lawKey, type LawHit } from './calls'
import { Quotation } from './Quotation'
import { lawFirstTexts } from './texts.first'

export const articleKey = ({ text, part }: LawHit) => `law ${text.id} ${part}`

/** Fewer words are a name or a number, and so may be up to five. */
const fewestWords = { ofRule: 3, ofAnyQuestion: 6 }

/**
 * Asks the library, unless the bar `isSure` of something else and the words aren't about a rule. A cited article
 * `leads`, and so do those for a rule if nothing else is sure.
 */
export function useBarLaw(question: string, enabled: boolean, isSure: boolean) {
  const api = useApi(lawCalls)
  const words = question.split(/\s+/).length
  const asks = !useAtCentre() && enabled && words >= fewestWords.ofRule
  const onlyRule = isSure || words < fewestWords.ofAnyQuestion
  const query = useQuery({
    queryKey: [...lawKey, 'bar', question, onlyRule],
    queryFn: ({ signal }) => api.searchLaw({ question, limit: 3, only_rule: onlyRule }, signal),
    enabled: asks,
    placeholderData: (last) => last,
  })
  const { hits = [], cited = false, rule = false } = (asks ? query.data : undefined) ?? {}
  return { hits, leads: hits.length > 0 && (cited || (rule && !isSure)), stale: query.isPlaceholderData }
}

export function BarArticles({ hits, first }: { hits: LawHit[]; first: string | undefined }) {
  const { t } = useWords(lawFirstTexts)
  if (hits.length === 0) return null
  return (
    <Combobox.Group label={t('law.related')}>
      {hits.map((hit) => {
        const key = articleKey(hit)
        return (
          <Combobox.Option key={key} value={key} className={css.option} data-first={key === first || undefined}>
            <Quotation hit={hit} links={false} />
          </Combobox.Option>
        )
      })}
    </Combobox.Group>
  )
}
