// A found procedure's term, fee and papers, which answer a citizen's question before anything is chosen.
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { procedureText } from '../../../base/i18n/procedures'
import { feeText } from '../reception/fees'
import css from './ai.module.css'
import { SuggestionMark } from './Suggested'
import { receptionCalls } from '../reception/calls'
import type { Sureness } from './calls'
import { receptionTexts } from '../reception/texts'
import { suggestTexts } from './texts'

const freshMs = 60_000

export function ProcedureFacts({ code, suggested }: { code: string; suggested: Sureness | undefined }) {
  const { t, label } = useWords(receptionTexts, suggestTexts)
  const api = useApi(receptionCalls)
  const { data } = useQuery({
    queryKey: ['records', 'procedure facts', code],
    queryFn: () => api.procedure(code),
    staleTime: freshMs,
  })
  const papers = data?.cases[0]?.papers.map(({ name }) => procedureText(name)) ?? []
  if (data?.papers_incomplete === true) papers.unshift(t('ai.incomplete'))
  const unknown = t('ai.unknown')
  return (
    <span className={css.facts}>
      {suggested !== undefined && (
        <span>
          <SuggestionMark score={suggested.score} /> {label(suggested.why)}
        </span>
      )}
      <span>
        {data &&
          t('ai.termAndFee', {
            term: data.term === null ? unknown : label(data.term),
            fee: data.fees.length === 0 ? unknown : feeText(data, t),
          })}
      </span>
      <span title={papers.join('\n')}>{data && t('ai.papers', { papers: papers.join('; ') || unknown })}</span>
    </span>
  )
}
