import { useMutation, useQueryClient } from '@tanstack/react-query'
import { asProblem } from '../../../base/api/problem'
import { useApi } from '../../../base/api/queries'
import type { Rec } from '../../../base/api/types'
import { useNotice } from '../../../base/ui/notices'
import { useWords } from '../../../base/i18n'
import { printHtml } from '../../../base/ui/print'
import { slipsCalls } from './calls'
import { receptionTexts } from '../reception/texts'

/** The form that a citizen gets at the counter. */
export const receipt = 'receipt'

/** Prints a slip of a record: a new one, or one that was printed before. */
export function usePrintSlip(record: Rec) {
  const { t } = useWords(receptionTexts)
  const api = useApi(slipsCalls)
  const notice = useNotice()
  const cache = useQueryClient()
  return useMutation({
    mutationFn: ({ form, ...which }: { form: string; anew?: boolean; printed_ms?: number }) =>
      api.printSlip(record.collection, record.id, form, which),
    onSuccess: (slip) => {
      printHtml(slip.html)
      void cache.invalidateQueries({ queryKey: ['records', record.collection] })
    },
    onError: (error) => notice(t('reception.notPrinted'), asProblem(error).detail),
  })
}
