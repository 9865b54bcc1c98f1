// Until when, and why that day.
import { Select } from '@mantine/core'
import { useState } from 'react'
import type { Procedure } from '../../../base/api/types'
import { dayMs, showDay, showMoment, showSince } from '../../../base/format/time'
import { pick, useWords, type Translate } from '../../../base/i18n'
import { procedureText } from '../../../base/i18n/procedures'
import { useNow } from '../../../base/api/useNow'
import { DateField } from '../../../base/ui/DateField'
import { Card } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import css from './reception.module.css'
import type { Draft } from './state'
import type { DueAnswer } from './calls'
import { receptionTexts } from './texts'

type Props = {
  procedure: Procedure | undefined
  draft: Draft
  set: (change: Partial<Draft>) => void
  due: DueAnswer | undefined
  /** The node has been asked for the date, and hasn't answered yet. */
  loading: boolean
  /** Why the node gave no date, or null. */
  error: Error | null
}

export function DueCard({ procedure, draft, set, due, loading, error }: Props) {
  const { t, language } = useWords(receptionTexts)
  const now = useNow()
  const [why, setWhy] = useState(false)
  const [hadDates] = useState(draft.due !== '' || draft.received !== '')
  const [changing, setChanging] = useState(false)
  const terms = procedure?.other_terms ?? []
  const at = due === undefined || due.due_ms === null ? null : due.due_ms
  const failed = due === undefined && error !== null
  const aside =
    due === undefined ? undefined : (
      <button type="button" className={css.why} aria-expanded={why} onClick={() => setWhy(!why)}>
        {t('reception.why')}
      </button>
    )
  return (
    <Card title={t('reception.due')} aside={aside}>
      {draft.due === '' && failed && <ProblemNote error={error} />}
      {draft.due === '' && !failed && (
        <p className={css.big} data-due={at ?? ''}>
          {at === null
            ? t(loading ? 'app.reading' : 'reception.noTerm')
            : t('reception.before', { at: now === null ? showMoment(at) : whenText(at, now, t) })}
        </p>
      )}
      {due?.provisional === true && <p className={css.small}>{t('reception.provisional')}</p>}
      {procedure?.term_note !== undefined && <p className={css.small}>{procedureText(procedure.term_note)}</p>}
      {why && (
        <ol className={css.steps}>
          {due?.steps.map((step, i) => (
            <li key={i}>{pick(step, language)}</li>
          ))}
        </ol>
      )}
      {terms.length > 0 && (
        <Select
          aria-label={t('reception.term')}
          data={[
            { value: '', label: t('reception.usualTerm') },
            ...terms.map((term, i) => ({ value: String(i), label: procedureText(term.when) })),
          ]}
          value={draft.term === null ? '' : String(draft.term)}
          allowDeselect={false}
          onChange={(value) => set({ term: value === null || value === '' ? null : Number(value) })}
        />
      )}
      {hadDates || changing || (at === null && !loading && draft.what !== '') ? (
        <div className={css.grid}>
          <DateField
            label={t('reception.received')}
            name="received"
            kind="moment"
            autoFocus={changing}
            placeholder={t('reception.now')}
            typed={draft.received}
            onType={(received) => set({ received })}
          />
          <DateField
            label={t('reception.due')}
            kind="deadline"
            typed={draft.due}
            onType={(text) => set({ due: text })}
          />
        </div>
      ) : (
        <button type="button" className={css.again} onClick={() => setChanging(true)}>
          {t('reception.change')}
        </button>
      )}
    </Card>
  )
}

type T = Translate<typeof receptionTexts>

function whenText(at: number, now: number, t: T): string {
  const day = showDay(at)
  if (day === showDay(now)) return t('reception.today', { at: showSince(at, at) })
  if (day === showDay(now + dayMs)) return t('reception.tomorrow', { at: showSince(at, at) })
  return showMoment(at)
}
