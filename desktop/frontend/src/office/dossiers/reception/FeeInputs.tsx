// The inputs for a fee: its amount, an exemption, and its payment.
import { Autocomplete, Checkbox, TextInput } from '@mantine/core'
import { useState } from 'react'
import { useSchema, useWithheld } from '../../../base/api/queries'
import type { Collection } from '../../../base/api/types'
import { useMoney } from './copies/money'
import { useWords } from '../../../base/i18n'
import { procedureText } from '../../../base/i18n/procedures'
import { findField } from '../../../base/schema/fields'
import { Card } from '../../../base/ui/Page'
import { amountOf, lacksAmount, type FeeDraft } from './payment'
import css from './reception.module.css'
import type { Preview } from './calls'
import { receptionTexts } from './texts'

type Props = {
  collection: Collection
  draft: FeeDraft
  set: (draft: FeeDraft) => void
  preview: Preview | undefined
  /** The dossier has an amount already. */
  recorded?: boolean
  /** Puts the cursor in the amount when the inputs appear. */
  focused?: boolean
}

export function FeeInputs({ collection, draft, set, preview, recorded = false, focused = false }: Props) {
  const { t } = useWords(receptionTexts)
  const { bare } = useMoney()
  const reasons = useSchema().data?.code_lists[findField(collection, collection.fee?.exemption ?? '')?.list ?? '']
  const quoted = preview?.fee ?? null
  const exempt = draft.exemption.trim() !== ''
  const fixed = useWithheld(collection.id, 'fee')
  return (
    <>
      <div className={css.grid}>
        <TextInput
          name="fee-amount"
          autoFocus={focused}
          label={t('fee.amount')}
          inputMode="numeric"
          autoComplete="off"
          disabled={exempt || (fixed && (recorded || quoted !== null))}
          placeholder={bare(quoted)}
          value={exempt ? '0' : draft.amount}
          error={lacksAmount(draft, quoted) ? t('fee.badAmount') : undefined}
          onChange={(event) => set({ ...draft, amount: event.currentTarget.value })}
        />
        <Autocomplete
          name="fee-exemption"
          label={t('fee.exemption')}
          disabled={fixed}
          openOnFocus={false}
          maxLength={200}
          data={(reasons?.items ?? []).map(({ code }) => code)}
          value={draft.exemption}
          onChange={(exemption) => set({ ...draft, exemption })}
        />
      </div>
      {amountOf(draft, quoted) !== 0 && (
        <>
          <Checkbox
            label={t('fee.taken')}
            checked={draft.paid}
            onChange={(event) => set({ ...draft, paid: event.currentTarget.checked })}
          />
          {draft.paid && (
            <TextInput
              name="fee-receipt"
              data-autofocus
              label={t('fee.receipt')}
              description={t('fee.receiptHint')}
              autoComplete="off"
              maxLength={64}
              value={draft.receipt}
              onChange={(event) => set({ ...draft, receipt: event.currentTarget.value })}
            />
          )}
        </>
      )}
    </>
  )
}

/** The fee at reception. What is free takes one line, and no key. */
export function FeeCard({ rules, loading, ...inputs }: Props & { rules: string; loading: boolean }) {
  const { t } = useWords(receptionTexts)
  const { money } = useMoney()
  const [unfolded, setUnfolded] = useState(false)
  const { draft, preview } = inputs
  const amount = amountOf(draft, preview?.fee ?? null)
  const typed = draft.amount !== '' || draft.exemption !== '' || draft.paid
  const shown = unfolded || typed || (amount ?? 0) > 0
  const basis =
    draft.exemption || (preview === undefined || preview.fee === null ? rules : procedureText(preview.fee_basis))
  const waits = loading && draft.amount === '' && draft.exemption === ''
  const unfold = !shown && (
    <button type="button" className={css.why} onClick={() => setUnfolded(true)}>
      {t(amount === null ? 'fee.enter' : 'fee.edit')}
    </button>
  )
  return (
    <Card title={t('fee.title')} aside={unfold}>
      {waits ? (
        <p className={css.small}>{t('app.reading')}</p>
      ) : (
        <p data-fee={amount ?? ''}>
          <b>{amount === null ? t('fee.unknown') : amount === 0 ? t('fee.free') : money(amount)}</b>
          {draft.amount === '' && basis !== '' && <span className={css.small}> · {basis}</span>}
        </p>
      )}
      {shown && (
        <div className={css.column} onFocus={() => setUnfolded(true)}>
          <FeeInputs {...inputs} focused={unfolded} />
        </div>
      )}
    </Card>
  )
}
