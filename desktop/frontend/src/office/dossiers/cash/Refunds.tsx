// What has happened to a record's fee since it was paid, and the buttons to give it back.
import { Button, Group, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { useAcceptRecord, useApi, useWithheld } from '../../../base/api/queries'
import type { Collection, Rec } from '../../../base/api/types'
import { useKeptDraft } from '../../../base/drafts/useKeptDraft'
import { dotted } from '../../../base/format/text'
import { showDay, showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { readQuantity } from '../../../base/schema/numbers'
import { FormDialog } from '../../../base/ui/Form'
import { useNotice } from '../../../base/ui/notices'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { ReasonInput } from '../../../feature/record/ReasonQuestion'
import { useMoney } from '../reception/copies/money'
import { originOf, useRecordCash, type Entry } from './cashEntries'
import css from '../reception/reception.module.css'
import { cashCalls } from './calls'
import { recordTexts } from '../../../feature/record/texts'
import { receptionTexts } from '../reception/texts'
import { titleOf } from '../../../feature/record/naming'
import { cashFirstTexts } from './texts.first'

type Action = 'give' | 'retake' | 'more' | 'cancel'

/** The node's limit for one further payment, in đồng. */
const maxPayment = 1_000_000_000

/** It keeps the version for which its dialog was opened, so that sending it again books nothing twice. */
type Request = { action: Action; most: number; version: string; entry: Entry | undefined }

export function Refunds({ collection, record, readOnly }: { collection: Collection; record: Rec; readOnly: boolean }) {
  const { t } = useWords(recordTexts, cashFirstTexts)
  const { money } = useMoney()
  const { data, error } = useRecordCash(collection, record.id, !record.deleted, record.version)
  const withheld = useWithheld(collection.id, 'fee')
  const [request, setRequest] = useState<Request | null>(null)
  if (data === undefined) return error && <ProblemNote error={error} />
  const { entries, held, refunded, version } = data
  if (entries.length === 0) return null
  const button = (action: Action, most: number, entry?: Entry) =>
    !readOnly &&
    most > 0 &&
    (!withheld || action === 'retake') && (
      <Button
        variant={entry === undefined ? 'default' : 'subtle'}
        size="compact-sm"
        onClick={() => setRequest({ action, most, version, entry })}
      >
        {t(`refund.${action}`)}
      </Button>
    )
  return (
    <div data-held={held}>
      {entries.length > 1 &&
        entries.map((entry, i) => (
          <p key={i} className={css.small}>
            <b>{`${t(`refund.kind.${entry.kind ?? 'payment'}`)} ${money(entry.amount)}`}</b>
            {` · ${dotted(showMoment(entry.paid_ms), entry.officer, originOf(entry, t))} `}
            {entry.booking !== undefined && button('cancel', Math.abs(entry.amount), entry)}
          </p>
        ))}
      <Group gap={8}>
        {button('give', held)}
        {refunded > 0 ? button('retake', refunded) : held > 0 && button('more', maxPayment)}
      </Group>
      {request !== null && <RefundDialog {...request} record={record} close={() => setRequest(null)} />}
    </div>
  )
}

function RefundDialog({ action, most, version, entry, record, close }: Request & { record: Rec; close: () => void }) {
  const { t } = useWords(cashFirstTexts, receptionTexts)
  const { bare, money } = useMoney()
  const api = useApi(cashCalls)
  const accept = useAcceptRecord()
  const notice = useNotice()
  const title = t(`refund.${action}`)
  const whose = titleOf(record, t)
  const [typed, setTyped, draft] = useKeptDraft(
    { amount: action === 'more' ? '' : bare(most), reason: '' },
    {
      name: `refund.${record.id}.${entry?.booking ?? action}`,
      register: record.collection,
      title: dotted(title, whose),
    },
  )
  const [tried, setTried] = useState(false)
  const amount = readQuantity(typed.amount, 0) ?? 0
  const fits = amount > 0 && amount <= most
  const what = entry?.booking ? { cancels: entry.booking } : { amount: action === 'give' ? amount : -amount }
  const book = useMutation({
    mutationFn: () => api.refund(record.collection, record.id, { version, reason: typed.reason, ...what }),
    onSuccess: (saved) => {
      draft.saved()
      accept(saved)
      notice(t('record.done', { action: title }), t('record.saved'))
      close()
    },
  })
  return (
    <FormDialog
      title={dotted(title, whose)}
      submitLabel={title}
      cancelLabel={entry && t('app.close')}
      draft={draft}
      mutation={book}
      onClose={close}
      onSubmit={() => (fits && typed.reason.trim() !== '' ? book.mutate() : setTried(true))}
    >
      <p>{entry ? t('refund.cancelLead', { amount: money(most), day: showDay(entry.paid_ms) }) : t('refund.today')}</p>
      {/* Only the refund that a choice between two payments has booked lacks a reason. */}
      {entry?.kind === 'refund' && !entry.reason && <p>{t('fee.cancelsPayment')}</p>}
      {entry === undefined && (
        <TextInput
          data-autofocus={action === 'more' || undefined} // Only this one proposes no amount.
          name="refund-amount"
          label={t('fee.amount')}
          inputMode="numeric"
          autoComplete="off"
          value={typed.amount}
          error={tried && !fits ? t('refund.badAmount', { amount: money(most) }) : undefined}
          onChange={(event) => setTyped({ ...typed, amount: event.currentTarget.value })}
        />
      )}
      <ReasonInput value={typed.reason} set={(reason) => setTyped({ ...typed, reason })} tried={tried} />
    </FormDialog>
  )
}
