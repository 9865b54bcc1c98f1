// A saved dossier's fee: how much it is, and whether it was paid. We record the electronic receipt's number, and print
// no receipt of our own.
import { useMutation } from '@tanstack/react-query'
import { useState, type ReactNode } from 'react'
import { useAcceptRecord, useChange, useSignedIn, useWithheld } from '../../../base/api/queries'
import type { Collection, Rec, Values } from '../../../base/api/types'
import { useNotice } from '../../../base/ui/notices'
import { useMoney } from './copies/money'
import { showDateTime } from '../../../base/format/time'
import { useKeptDraft } from '../../../base/drafts/useKeptDraft'
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { procedureText } from '../../../base/i18n/procedures'
import { useNow } from '../../../base/api/useNow'
import { FormDialog } from '../../../base/ui/Form'
import { EditableFacts } from '../../../feature/record/Editing'
import type { Section } from '../../../feature/record/shownFields'
import { useSecondLook } from '../../../feature/record/useSecondLook'
import { feeDoubts } from './doubts'
import { FeeInputs } from './FeeInputs'
import { amountOf, feeValues, lacksAmount, type FeeDraft, type FeeFields } from './payment'
import css from '../../../feature/record/view.module.css'
import { useRecordCash } from '../cash/cashEntries'
import { useRefundOffer } from '../cash/useRefundOffer'
import { Refunds } from '../cash/Refunds'
import { usePreview } from './usePreview'
import type { Preview } from './calls'
import { useRecordTitle } from '../../../feature/record/RecordFrame'
import { titleOf } from '../../../feature/record/naming'
import { receptionTexts } from './texts'

type Props = { collection: Collection; record: Rec; readOnly: boolean }

/** `children` are the lines about the papers, which share the fee's section. */
export function DossierFee({
  collection,
  record,
  readOnly,
  section,
  children,
}: Props & { section: Section; children?: ReactNode }) {
  const { t } = useWords(receptionTexts)
  const { money } = useMoney()
  const [editing, setEditing] = useState(false)
  const fields = collection.fee
  // Without the exemption, so that the amount is known if it is taken back.
  const values = Object.fromEntries(Object.entries(record.values).filter(([name]) => name !== fields?.exemption))
  const preview = usePreview(collection.id, values, fields !== undefined && !readOnly)
  const fixed = useWithheld(collection.id, 'fee')
  if (fields === undefined) return <EditableFacts section={section}>{children}</EditableFacts>
  const text = (name: string) => String(record.values[name] ?? '')
  const amount = text(fields.amount) === '' ? null : Number(text(fields.amount))
  const paid = text(fields.paid) !== ''
  const isFree = amount === 0 || (text(fields.exemption) !== '' && record.paid === 0)
  const quoted = preview?.fee ?? null
  const toPay = !paid && (amount ?? quoted ?? 0) > 0
  const button = !readOnly && (!fixed || toPay || amount === null) && (
    <button type="button" className={css.link} onClick={() => setEditing(true)}>
      {t(toPay ? 'fee.take' : amount === null ? 'fee.enter' : 'fee.edit')}
    </button>
  )
  return (
    <EditableFacts section={section} data-fee={amount ?? ''} data-paid={paid}>
      {children}
      <div>
        <dt>{t('fee.title')}</dt>
        <dd>
          <p>
            <b>{amount === null ? t('fee.notRecorded') : isFree ? t('fee.free') : money(amount)}</b>
            {[
              text(fields.exemption),
              paid ? t('fee.paidAt', { at: showDateTime(text(fields.paid)) }) : amount && t('fee.unpaid'),
              text(fields.officer),
              text(fields.receipt) && t('fee.receiptNumber', { number: text(fields.receipt) }),
              record.paid !== undefined && record.paid !== amount && t('fee.net', { amount: money(record.paid) }),
            ]
              .filter(Boolean)
              .map((part) => ` · ${String(part)}`)}
            {button && <> · {button}</>}
          </p>
          {quoted !== null && quoted !== amount && text(fields.exemption) === '' && (
            <p className={css.quiet}>
              {t('fee.quoted', { amount: money(quoted), basis: procedureText(preview?.fee_basis ?? '') })}
            </p>
          )}
          <Refunds collection={collection} record={record} readOnly={readOnly} />
          {editing && (
            <FeeDialog
              collection={collection}
              record={record}
              fields={fields}
              preview={preview}
              paying={toPay}
              close={() => setEditing(false)}
            />
          )}
        </dd>
      </div>
    </EditableFacts>
  )
}

type DialogProps = Omit<Props, 'readOnly'> & {
  fields: FeeFields
  preview: Preview | undefined
  paying: boolean
  close: () => void
}

function FeeDialog({ collection, record: current, fields, preview, paying: isDue, close }: DialogProps) {
  const { t, language } = useWords(receptionTexts)
  const notice = useNotice()
  const now = useNow()
  const officer = useSignedIn()?.officer.name
  // A colleague's payment must not change what she is typing.
  const [{ record, paying }] = useState({ record: current, paying: isDue })
  const { title, subtitle } = useRecordTitle({ collection, record })
  const text = (name: string) => String(record.values[name] ?? '')
  const stored: FeeDraft = {
    amount: text(fields.exemption) === '' || text(fields.paid) !== '' ? text(fields.amount) : '',
    exemption: text(fields.exemption),
    paid: paying || text(fields.paid) !== '',
    receipt: text(fields.receipt),
  }
  const [{ edits, version }, setTyping, kept] = useKeptDraft<{ edits: Partial<FeeDraft>; version: Rec['version'] }>(
    { edits: {}, version: record.version },
    {
      name: `fee.${record.id}`,
      register: collection.id,
      title: dotted(t('fee.title'), titleOf(record, t)),
      worthKeeping: (typing) => Object.keys(typing.edits).length > 0,
    },
  )
  const draft = { ...stored, ...edits }
  const setDraft = (typed: FeeDraft) => {
    const changes = Object.entries(typed).filter(([part, value]) => value !== stored[part as keyof FeeDraft])
    setTyping({ edits: Object.fromEntries(changes), version })
  }
  const finish = () => {
    kept.saved()
    notice(t('record.saved'))
    close()
  }
  const change = useChange()
  const accept = useAcceptRecord()
  const save = useMutation({
    mutationFn: (body: { version: string; values: Values }) => change(record.collection, record.id, body),
    onSuccess: (saved) => {
      accept(saved)
      finish()
    },
  })
  const quoted = preview?.fee ?? null
  const cash = useRecordCash(collection, record.id, true, current.version).data
  const isPaid = Boolean(current.values[fields.paid])
  const exemption = draft.exemption.trim()
  const second = isPaid && text(fields.paid) === '' && draft.paid && exemption === ''
  const exempts = exemption !== '' && !current.values[fields.exemption]
  const offer = useRefundOffer(collection, record.id, cash, {
    amount: (second ? amountOf(draft, quoted) : exempts ? cash?.held : 0) ?? 0,
    reason: second ? t('fee.twice') : dotted(t('fee.free'), exemption),
    second,
  })
  // An exemption leaves a payment on its day. Its refund is a save of its own, made first.
  const exempt = (seen: Rec) => save.mutate({ version: seen.version, values: { [fields.exemption]: exemption } })
  const look = useSecondLook()
  const submit = async () => {
    if (offer.open) return offer.refund(second ? finish : exempt)
    if (isPaid && exemption !== '') return exempt(current)
    const doubts = edits.amount === undefined ? [] : feeDoubts(draft, quoted, { t, language })
    if (!(await look.passes(() => doubts))) return
    // A correction leaves the payment with its day and its officer.
    const taken = {
      at: text(fields.paid) || new Date(now ?? 0).toISOString(),
      officer: text(fields.officer) || (officer ?? ''),
    }
    const values = feeValues(fields, draft, quoted, taken)
    // A payment carries its amount, so that it conflicts with a change of the fee on another machine.
    const pays = text(fields.paid) === '' && values[fields.paid] !== null
    const changed = Object.entries(values).filter(
      ([name, value]) => value !== (record.values[name] ?? null) || (pays && name === fields.amount),
    )
    if (changed.length > 0) return save.mutate({ version, values: Object.fromEntries(changed) })
    kept.saved()
    close()
  }
  return (
    <FormDialog
      title={dotted(t('fee.title'), title)}
      onClose={close}
      mutation={offer.book.isPending || offer.book.isError ? offer.book : save}
      draft={kept}
      disabled={now === null || officer === undefined || lacksAmount(draft, quoted) || offer.open !== offer.ticked}
      doubts={look.doubts}
      onSubmit={() => void submit()}
    >
      {subtitle !== '' && <p>{subtitle}</p>}
      <FeeInputs
        collection={collection}
        draft={draft}
        set={setDraft}
        preview={preview}
        recorded={text(fields.amount) !== ''}
      />
      {offer.inputs}
    </FormDialog>
  )
}
