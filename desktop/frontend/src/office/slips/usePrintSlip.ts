// Slips that were printed of a record: each can be printed again, just as the citizen has it.
import { Button } from '@mantine/core'
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import type { Rec } from '../../base/api/types'
import { useNotice } from '../../base/ui/notices'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { printHtml } from '../../base/ui/print'
import { dotted } from '../../base/format/text'
import css from '../../feature/record/record.module.css'
import { slipsCalls } from './calls'
import { receptionTexts } from '../reception/texts'
import { slipsTexts } from './texts'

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
    onError: () => notice(t('reception.notPrinted')),
  })
}

export function SlipsCard({ record }: { record: Rec }) {
  const { t, label } = useWords(slipsTexts)
  const print = usePrintSlip(record)
  const printed = record.printed ?? []
  if (printed.length === 0) return null
  return (
    <section className={css.card} aria-label={t('reception.slips')}>
      <h2>{t('reception.slips')}</h2>
      <ul className={css.slips}>
        {printed.map((slip) => (
          <li key={`${slip.form} ${slip.at_ms}`}>
            <span>
              {label(slip.title)} <small>{dotted(showMoment(slip.at_ms), slip.by)}</small>
            </span>
            <Button
              variant="default"
              size="compact-sm"
              onClick={() => print.mutate({ form: slip.form, printed_ms: slip.at_ms })}
            >
              {t('reception.printAgain')}
            </Button>
          </li>
        ))}
      </ul>
    </section>
  )
}
