// The money that changes hands with a dossier's step: an unpaid fee at the hand-over, or a refund when it is dropped.
// It is a save of its own, so that it stays booked if the step is taken back or loses to another machine's.
import { Checkbox, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useRef, useState } from 'react'
import { useAcceptRecord, useApi, useSignedIn, useWithheld } from '../../../base/api/queries'
import type { Collection, Move, Rec } from '../../../base/api/types'
import { useNow } from '../../../base/api/useNow'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { useMoney } from '../reception/copies/money'
import { useRefundOffer } from '../cash/useRefundOffer'
import { useRecordCash } from '../cash/cashEntries'
import { feeValues, noFee, unpaidFee } from '../reception/payment'
import { moves } from './dossier'
import { StepWarning } from './StepCaution'
import { cashCalls } from '../cash/calls'
import { recordTexts } from '../../../feature/record/texts'
import { receptionTexts } from '../reception/texts'
import { dossierTexts } from './texts'

const dropping = ['withdraw', 'refuse', 'stop']

export function useStepMoney(collection: Collection, { id }: Pick<Rec, 'id'>, move: Move) {
  const { t } = useWords(recordTexts, dossierTexts, receptionTexts)
  const { bare, money } = useMoney()
  const api = useApi(cashCalls)
  const accept = useAcceptRecord()
  const now = useNow()
  const officer = useSignedIn()?.officer.name ?? ''
  const { fee } = collection
  const takes = fee !== undefined && move.id === moves.handOver
  const gives = dropping.includes(move.id)
  const withheld = useWithheld(collection.id, 'fee') && gives
  const record = useQuery({
    queryKey: ['records', collection.id, 'one', id],
    queryFn: () => api.record(collection.id, id),
    enabled: takes,
  }).data
  const cash = useRecordCash(collection, id, gives || takes)
  const { held = 0, refunded = 0, version = '' } = cash.data ?? {}
  const again = held === 0 && !record?.values[fee?.exemption ?? ''] ? refunded : 0 // A partial refund was an overcharge.
  const due = takes && record !== undefined ? again || unpaidFee(collection, record) : gives ? held : 0
  // The tick holds only for the amount that she saw.
  const [agreed, setAgreed] = useState<number | null>(null)
  const [receipt, setReceipt] = useState('')
  const paidAt = useRef<string>(null) // A repeated request has the same time, and so is the same payment.
  const book = useMutation({
    mutationFn: (amount: number) => {
      if (!takes || record === undefined || again > 0)
        return api.refund(collection.id, id, { version, amount: takes ? -amount : amount, reason: move.label.vi })
      paidAt.current ??= new Date(now ?? 0).toISOString()
      const values = feeValues(fee, { ...noFee, paid: true, receipt }, amount, { at: paidAt.current, officer })
      return api.change(collection.id, id, { version: record.version, values })
    },
    onSuccess: accept,
  })
  const ticked = agreed === due && !book.isSuccess
  // A colleague has taken the fee since she ticked it.
  const isSecond = takes && due === 0 && held > 0 && !book.isPending && !book.isSuccess
  const second = useRefundOffer(collection, id, cash.data, {
    amount: isSecond ? (agreed ?? 0) : 0,
    reason: t('fee.twice'),
    second: true,
  })
  const amount = money(due)
  const offer = withheld ? (
    <Note tone="wait">{t('refund.withheld', { amount })}</Note>
  ) : (
    <>
      {takes && <StepWarning title={t('fee.stillUnpaid', { amount })} />}
      <Checkbox
        label={t(takes ? 'refund.takeWithStep' : 'refund.withStep', { amount })}
        disabled={now === null}
        checked={ticked}
        onChange={(event) => setAgreed(event.currentTarget.checked ? due : null)}
      />
      {takes && ticked && again === 0 && (
        <TextInput
          name="fee-receipt"
          label={t('fee.receipt')}
          description={t('fee.receiptHint')}
          autoComplete="off"
          maxLength={64}
          value={receipt}
          onChange={(event) => setReceipt(event.currentTarget.value)}
        />
      )}
    </>
  )
  const booked = t(takes ? 'dossier.story.paidAmount' : 'refund.given', { amount: bare(book.variables) })
  return {
    inputs: book.isSuccess ? (
      <Note tone="plain">{t('record.done', { action: booked })}</Note>
    ) : due > 0 ? (
      offer
    ) : (
      second.inputs
    ),
    busy: book.isPending || second.book.isPending || ((gives || takes) && cash.isLoading),
    error: second.book.error ?? book.error,
    /** Books the money if the officer has ticked it, and then takes the step. */
    before: (step: () => void) =>
      ticked ? book.mutate(due, { onSuccess: step }) : second.ticked ? second.refund(step) : step(),
  }
}
