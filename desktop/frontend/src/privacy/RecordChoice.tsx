// Records to tick. Those that may be somebody else's begin unticked, and there is no way to tick them all at once.
import { Checkbox } from '@mantine/core'
import { useState } from 'react'
import { showDay } from '../base/format/time'
import { pick, useWords } from '../base/i18n'
import { Note } from '../base/ui/Note'
import { Table, type Column } from '../base/ui/Table'
import { dotted } from '../base/format/text'
import type { Candidate, Candidates, RecordSummary } from './calls'
import { privacyFirstTexts } from './texts.first'

export function useRecordName() {
  const { language } = useWords()
  return ({ register, number }: RecordSummary) => `${pick(register, language)} ${number}`.trim()
}

/** What an administrator may know of a record. */
export function useSummaryColumn<Row extends RecordSummary>(): Column<Row> {
  const { t, language } = useWords(privacyFirstTexts)
  return {
    id: 'record',
    header: t('privacy.record'),
    primary: true,
    value: useRecordName(),
    detail: ({ at_ms: at, status }) => dotted(at !== 0 && showDay(at), pick(status, language)),
  }
}

export function useChoice(candidates: Candidate[]) {
  const [changed, setChanged] = useState<Record<string, boolean>>({})
  return {
    chosen: candidates.filter(({ ref, sure }) => changed[ref] ?? sure).map(({ ref }) => ref),
    choose: (ref: string, ticked: boolean) => setChanged({ ...changed, [ref]: ticked }),
  }
}

type Props = ReturnType<typeof useChoice> & { candidates: Candidate[] }

export function RecordChoice({ candidates, chosen, choose }: Props) {
  const { t } = useWords(privacyFirstTexts)
  const nameOf = useRecordName()
  const columns: Column<Candidate>[] = [
    {
      id: 'tick',
      header: t('privacy.choose'),
      width: 'fit',
      cell: (record) => (
        <Checkbox
          aria-label={nameOf(record)}
          checked={chosen.includes(record.ref)}
          onChange={(event) => choose(record.ref, event.currentTarget.checked)}
        />
      ),
    },
    useSummaryColumn<Candidate>(),
    {
      id: 'match',
      header: t('privacy.why'),
      value: ({ match }) => t(`privacy.match.${match}`),
      detail: ({ details, hidden }) => (hidden === true ? t('privacy.hidden') : details),
    },
  ]
  return (
    <Table
      allRows
      label={t('privacy.found')}
      columns={columns}
      rows={candidates}
      rowKey={({ ref }) => ref}
      empty={t('privacy.nothingFound')}
    />
  )
}

/** Says what this machine couldn't search. */
export function Unsearched({ found: { unsearched = [] } }: { found: Candidates }) {
  const { label } = useWords()
  return unsearched.map((note) => (
    <Note key={note.en} tone="wait">
      {label(note)}
    </Note>
  ))
}
