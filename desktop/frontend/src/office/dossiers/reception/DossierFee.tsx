// A saved dossier's fee: how much it is, and whether it was paid. We record the electronic receipt's number, and print
// no receipt of our own.
import { useState, type ReactNode } from 'react'
import { useSaveValues, useSignedIn, useWithheld } from '../../../base/api/queries'
import type { Collection, Rec } from '../../../base/api/types'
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
import { FeeInputs } from './FeeInputs'
import { feeValues, lacksAmount, type FeeDraft, type FeeFields } from './payment'
import css from '../../../feature/record/view.module.css'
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
            <b>{amount === null ? t('fee.notRecorded') : amount === 0 ? t('fee.free') : money(amount)}</b>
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

function FeeDialog({ collection, record: current, fields, preview, paying, close }: DialogProps) {
  const { t } = useWords(receptionTexts)
  const notice = useNotice()
  const now = useNow()
  const officer = useSignedIn()?.officer.name
  const [record] = useState(current)
  const { title, subtitle } = useRecordTitle({ collection, record })
  const text = (name: string) => String(record.values[name] ?? '')
  const stored: FeeDraft = {
    amount: text(fields.exemption) === '' ? text(fields.amount) : '',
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
  const save = useSaveValues({ ...record, version }, () => {
    kept.saved()
    notice(t('record.saved'))
    close()
  })
  const quoted = preview?.fee ?? null
  const submit = () => {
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
    if (changed.length > 0) return save.mutate(Object.fromEntries(changed))
    kept.saved()
    close()
  }
  return (
    <FormDialog
      title={dotted(t('fee.title'), title)}
      onClose={close}
      mutation={save}
      draft={kept}
      disabled={now === null || officer === undefined || lacksAmount(draft, quoted)}
      onSubmit={submit}
    >
      {subtitle !== '' && <p>{subtitle}</p>}
      <FeeInputs
        collection={collection}
        draft={draft}
        set={setDraft}
        preview={preview}
        recorded={text(fields.amount) !== ''}
      />
    </FormDialog>
  )
}
