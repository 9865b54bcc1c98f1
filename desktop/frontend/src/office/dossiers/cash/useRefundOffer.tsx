// What a dialog says when its save meets money that has been taken: who took how much, and the refund.
import { Checkbox } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useRef, useState } from 'react'
import { useAcceptRecord, useApi, useWithheld } from '../../../base/api/queries'
import type { Collection, Rec } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { useMoney } from '../reception/copies/money'
import { receptionTexts } from '../reception/texts'
import { cashCalls } from './calls'
import type { Entry } from './cashEntries'

/** With `second`, the officer has taken the amount although the fee was paid. Both movements enter her cash. */
type Offer = { amount: number; reason: string; second: boolean }

export function useRefundOffer(
  collection: Collection,
  id: string,
  cash: { version: string; entries: Entry[] } | undefined,
  { amount, reason, second }: Offer,
) {
  const { t } = useWords(receptionTexts)
  const { money } = useMoney()
  const api = useApi(cashCalls)
  const accept = useAcceptRecord()
  const withheld = useWithheld(collection.id, 'fee')
  // The tick holds only for the amount that she saw.
  const [agreed, setAgreed] = useState<number | null>(null)
  const taken = useRef<Rec>(null) // A repeated attempt doesn't take it again.
  const book = useMutation({
    mutationFn: async (version: string) => {
      if (second) taken.current ??= await api.refund(collection.id, id, { version, amount: -amount, reason })
      return api.refund(collection.id, id, { version: taken.current?.version ?? version, amount, reason })
    },
    onSuccess: accept,
  })
  const sums = new Map<string, number>()
  for (const entry of cash?.entries ?? []) sums.set(entry.officer, (sums.get(entry.officer) ?? 0) + entry.amount)
  const takings = [...sums]
    .filter(([, sum]) => sum > 0)
    .map(([who, sum]) => t('fee.takenBy', { who: who || t('fee.office'), amount: money(sum) }))
  const open = amount > 0 && !book.isSuccess
  return {
    open,
    ticked: open && agreed === amount,
    book,
    /** Books the refund, and goes on with the record's new version. */
    refund: (then: (saved: Rec) => void) => book.mutate(cash?.version ?? '', { onSuccess: then }),
    inputs: open && (
      <Note tone="wait" title={takings.join('; ') || t('fee.taken')} alert>
        <p>{t(second ? 'fee.secondPayment' : 'fee.exemptPaid')}</p>
        {!withheld && (
          <Checkbox
            label={t(second ? 'fee.refundSecond' : 'fee.refundNow', { amount: money(amount) })}
            checked={agreed === amount}
            onChange={(event) => setAgreed(event.currentTarget.checked ? amount : null)}
          />
        )}
      </Note>
    ),
  }
}
