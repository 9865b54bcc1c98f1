// The two decisions that need more than a click: one with a reason, and stopping a payment.
import { NativeSelect, Radio, TextInput } from '@mantine/core'
import { useState } from 'react'
import { dotted } from '../../../base/format/text'
import { useKeptDraft } from '../../../base/drafts/useKeptDraft'
import { showMonth } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { FormDialog } from '../../../base/ui/Form'
import { useDecide } from './findings'
import css from '../households/households.module.css'
import type { Finding } from './calls'
import { benefitsTexts } from './texts'

type Props = { finding: Finding; onClose: () => void }

export function About({ finding }: { finding: Finding }) {
  const { label } = useWords()
  return (
    <div>
      <b>{[finding.name, finding.year].filter(Boolean).join(', ')}</b>
      <div>{label(finding.reason)}</div>
      <p className={css.quiet}>{label(finding.detail)}</p>
    </div>
  )
}

/** Notes why somebody gets no pension, or why a row of the payment list goes on. */
export function ReasonDialog({ finding, onClose }: Props) {
  const { t } = useWords(benefitsTexts)
  const decide = useDecide()
  const isPension = finding.kind === 'due'
  const title = t(isPension ? 'benefits.none' : 'benefits.keep')
  const [{ action, reason }, setTyped, draft] = useKeptDraft<{ action: 'declined' | 'ineligible'; reason: string }>(
    { action: 'declined', reason: '' },
    {
      name: ['benefit', finding.kind, finding.resident, finding.payment].join('.'),
      title: dotted(title, finding.name),
    },
  )
  const onSuccess = () => {
    draft.saved()
    onClose()
  }
  const save = () =>
    decide.mutate(
      isPension ? { finding, pension: { action, reason } } : { finding, payment: { action: 'keep', reason } },
      { onSuccess },
    )
  return (
    <FormDialog title={title} draft={draft} onClose={onClose} mutation={decide} onSubmit={save}>
      <About finding={finding} />
      {isPension && (
        <div className={css.column} role="radiogroup" aria-label={t('benefits.none')}>
          {(['declined', 'ineligible'] as const).map((one) => (
            <Radio
              key={one}
              name="action"
              label={t(`benefits.${one}`)}
              description={t(`benefits.${one}Hint`)}
              checked={action === one}
              onChange={() => setTyped({ action: one, reason })}
            />
          ))}
        </div>
      )}
      <TextInput
        data-autofocus
        required
        label={t('benefits.reason')}
        maxLength={300}
        value={reason}
        onChange={(event) => setTyped({ action, reason: event.currentTarget.value })}
      />
    </FormDialog>
  )
}

/** The months from one to another, both given as "2027-01". */
function monthsBetween(first: string, last: string): string[] {
  const months: string[] = []
  for (const day = new Date(`${first}-01`); day <= new Date(`${last}-01`); day.setUTCMonth(day.getUTCMonth() + 1))
    months.push(day.toISOString().slice(0, 7))
  return months
}

export function StopDialog({ finding, nextMonth, onClose }: Props & { nextMonth: string }) {
  const { t } = useWords(benefitsTexts)
  const decide = useDecide()
  const proposed = finding.stop_from ?? nextMonth
  const [from, setFrom] = useState(proposed)
  return (
    <FormDialog
      title={t('benefits.stop')}
      submitLabel={t('benefits.stop')}
      errorTitle={t('problem.notSaved')}
      onClose={onClose}
      mutation={decide}
      onSubmit={() => decide.mutate({ finding, payment: { action: 'stop', from } }, { onSuccess: onClose })}
    >
      <About finding={finding} />
      <NativeSelect
        data-autofocus
        label={t('benefits.stopFrom')}
        data={monthsBetween(proposed, nextMonth).map((month) => ({ value: month, label: showMonth(month) }))}
        value={from}
        onChange={(event) => setFrom(event.currentTarget.value)}
      />
      <p className={css.quiet}>{t('benefits.stopHint')}</p>
    </FormDialog>
  )
}
