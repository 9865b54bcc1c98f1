// Slips that were printed of a record: each can be printed again, just as the citizen has it.
import { Button } from '@mantine/core'
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useApi } from '../api/queries'
import type { Collection, Rec } from '../api/types'
import { useNotice } from '../app/notices'
import { showMoment } from '../format/time'
import { useWords } from '../i18n'
import { printHtml } from '../reception/print'
import { receives } from '../reception/state'
import css from './record.module.css'

/** The form that a citizen gets at the counter. */
const receipt = 'receipt'

export function SlipsCard({
  collection,
  record,
  readOnly,
}: {
  collection: Collection
  record: Rec
  readOnly: boolean
}) {
  const { t, label } = useWords()
  const api = useApi()
  const notice = useNotice()
  const cache = useQueryClient()
  const print = useMutation({
    mutationFn: ({ form, ...which }: { form: string; anew?: boolean; printed_ms?: number }) =>
      api.printSlip(record.collection, record.id, form, which),
    onSuccess: (slip) => {
      printHtml(slip.html)
      void cache.invalidateQueries({ queryKey: ['records', record.collection] })
    },
    onError: () => notice(t('reception.notPrinted')),
  })
  const printed = record.printed ?? []
  if (printed.length === 0 && (readOnly || !receives(collection))) return null
  return (
    <section className={css.card} aria-label={t('reception.slips')}>
      <h2>{t('reception.slips')}</h2>
      <ul className={css.slips}>
        {printed.map((slip) => (
          <li key={`${slip.form} ${slip.at_ms}`}>
            <span>
              {label(slip.title)}{' '}
              <small>{[showMoment(slip.at_ms), slip.by].filter((part) => part !== '').join(' · ')}</small>
            </span>
            <Button
              variant="default"
              size="compact-xs"
              onClick={() => print.mutate({ form: slip.form, printed_ms: slip.at_ms })}
            >
              {t('reception.printAgain')}
            </Button>
          </li>
        ))}
      </ul>
      {!readOnly && receives(collection) && (
        <Button
          variant="default"
          size="compact-sm"
          data-print={receipt}
          onClick={() => print.mutate({ form: receipt, anew: printed.some(({ form }) => form === receipt) })}
        >
          {printed.some(({ form }) => form === receipt) ? t('reception.printAnew') : t('reception.print')}
        </Button>
      )}
    </section>
  )
}
