// Who is new, changed or gone in a list, and which rows are held back or refused.
import { Checkbox, NativeSelect } from '@mantine/core'
import type { ReactNode } from 'react'
import { showCount } from '../../../../base/format/number'
import { showDate } from '../../../../base/format/time'
import { capital, dotted } from '../../../../base/format/text'
import { useWords } from '../../../../base/i18n'
import { Card } from '../../../../base/ui/Page'
import { Table, type Column } from '../../../../base/ui/Table'
import css from './lists.module.css'
import type { ListImport } from './useListImport'
import type { ListLine, ListPreview } from './calls'
import { ImportTabs } from '../../../imports/ImportTabs'
import { importsTexts } from '../../../imports/texts'
import { householdListsTexts } from './texts'

const inTab = {
  questions: ['died', 'doubtful', 'held', 'unmatched', 'refused', 'noted'],
  added: ['new'],
  changed: ['gone', 'changed'],
} as const
type Outcome = (typeof inTab)[keyof typeof inTab][number]

/** The labels of the ticks for one line and for all. */
const takeWords = {
  died: ['lists.recordDeath', 'lists.recordDeaths'],
  doubtful: ['lists.takeAnyway', 'lists.takeAllAnyway'],
  held: ['lists.take', 'lists.takeAll'],
} as const

type Props = {
  preview: ListPreview
  /** Without it the list is imported, and nothing can be chosen any more. */
  steps?: ListImport
  /** What is asked about the file's words and totals, and how many of those questions are open. */
  asked?: { open: number; content: ReactNode }
  notes?: ReactNode
}

export function ListLines({ preview, steps, asked, notes }: Props) {
  const { t, language } = useWords(importsTexts, householdListsTexts)
  const { counts } = preview
  // The rows mean nothing until every word does.
  const isKnown = preview.words.every(({ answer }) => answer !== '')
  const tab = (name: keyof typeof inTab) => {
    const present = inTab[name].filter((outcome) => isKnown && counts[outcome] > 0)
    const named = (outcome: Outcome) => `${showCount(counts[outcome], language)} ${t(`lists.outcomes.${outcome}`)}`
    return {
      count: isKnown ? present.reduce((sum, outcome) => sum + counts[outcome], 0) : undefined,
      note: name !== 'added' && present.map(named).join(', '),
      content: present.map((shown) => <Lines key={shown} {...{ preview, steps, shown }} />),
    }
  }
  const rows = tab('questions')
  const count = (rows.count ?? 0) + (asked?.open ?? 0)
  const asksAbsent = counts.gone === 0 && (preview.notes.length > 0 || steps?.choices.absent !== undefined)
  return (
    <ImportTabs
      questions={{
        ...rows,
        count,
        content: (
          <>
            {asked?.content}
            {rows.content}
            {count === 0 && <p className={`${css.quiet} ${css.options}`}>{t('importing.noQuestions')}</p>}
          </>
        ),
      }}
      added={tab('added')}
      changed={tab('changed')}
      same={{ count: isKnown ? counts.unchanged : undefined, note: t('importing.untouched'), content: null }}
      notes={
        <>
          {notes}
          {steps !== undefined && isKnown && asksAbsent && <Absent steps={steps} />}
        </>
      }
    />
  )
}

function Lines({ preview, steps, shown }: { preview: ListPreview; steps: ListImport | undefined; shown: Outcome }) {
  const { t, label, language } = useWords(importsTexts, householdListsTexts)
  const lines = preview.lines.filter(({ outcome }) => outcome === shown)
  const taken = steps?.choices.take ?? []
  const take = (ids: string[], checked: boolean) =>
    steps?.choose({ take: [...taken.filter((id) => !ids.includes(id)), ...(checked ? ids : [])] })
  const explain = ({ outcome, reason, changes }: ListLine) => [
    ...(reason === undefined ? [] : [label(reason)]),
    ...changes.map(({ field, before, after }) =>
      outcome === 'new' && label(before) === ''
        ? `${label(field)}: ${label(after)}`
        : `${label(field)}: ${label(before) || t('sheets.empty')} → ${label(after) || t('sheets.empty')}`,
    ),
  ]
  const columns: Column<ListLine>[] = [
    {
      id: 'name',
      header: t('lists.name'),
      width: '22%',
      value: ({ name }) => name,
      detail: ({ head }) => head !== undefined && t('lists.householdOf', { head }),
    },
    { id: 'born', header: t('lists.born'), width: 'fit', value: ({ born }) => showDate(born) },
    { id: 'hamlet', header: t('lists.hamlet'), width: '16%', value: ({ hamlet }) => hamlet, sortable: 'asc' },
    {
      id: 'row',
      header: t('lists.row'),
      width: 'fit',
      value: ({ row, sheet }) => dotted(row, preview.sheets.length > 1 && sheet),
    },
    {
      id: 'why',
      header: t('lists.details'),
      value: (line) => explain(line).join(' '),
      cell: (line) => explain(line).map((text) => <div key={text}>{text}</div>),
    },
  ]
  const takeable = lines.flatMap((line) => line.take ?? [])
  const [takeOne, takeAll] = takeWords[shown === 'died' || shown === 'doubtful' ? shown : 'held']
  const takeLabel = t(takeOne)
  if (takeable.length > 0 && steps !== undefined)
    columns.push({
      id: 'take',
      header: takeLabel,
      kind: 'actions',
      width: 'fit',
      cell: ({ take: id }) =>
        id !== undefined && (
          <Checkbox
            label={takeLabel}
            checked={taken.includes(id)}
            onChange={(event) => take([id], event.currentTarget.checked)}
          />
        ),
    })
  const hints: Partial<Record<Outcome, string>> = {
    gone: t(`lists.goneHint.${preview.kind}`),
    held: t('lists.heldHint'),
    doubtful: t('lists.doubtfulHint'),
    unmatched: t('lists.unmatchedHint'),
    ...(steps === undefined ? {} : { died: t(`lists.diedHint.${preview.kind}`) }),
  }
  const hint = hints[shown]
  const asksAbsent = shown === 'gone'
  return (
    <Card flush title={shown === 'new' ? undefined : capital(t(`lists.outcomes.${shown}`))}>
      {hint !== undefined && (
        <div className={css.options}>
          <p className={css.quiet}>{hint}</p>
          {steps !== undefined && takeable.length > 1 && (
            <Checkbox
              label={t(takeAll)}
              checked={takeable.every((id) => taken.includes(id))}
              onChange={(event) => take(takeable, event.currentTarget.checked)}
            />
          )}
          {steps !== undefined && asksAbsent && <Absent steps={steps} />}
        </div>
      )}
      <div className={css.lines}>
        <Table
          exportable
          label={`${t('lists.title')}: ${t(`lists.outcomes.${shown}`)}`}
          columns={columns}
          rows={lines}
          rowKey={(_, index) => index}
          footer={preview.counts[shown] > lines.length && t('lists.first', { n: showCount(lines.length, language) })}
        />
      </div>
    </Card>
  )
}

function Absent({ steps: { choices, choose } }: { steps: ListImport }) {
  const { t } = useWords(householdListsTexts)
  return (
    <NativeSelect
      maw={340}
      label={t('lists.absent.label')}
      data={[
        { value: '', label: t('lists.absent.auto') },
        ...(['gone', 'stay'] as const).map((value) => ({ value, label: t(`lists.absent.${value}`) })),
      ]}
      value={choices.absent ?? ''}
      onChange={({ currentTarget: { value } }) =>
        value === 'gone' || value === 'stay' ? choose({ absent: value }) : choose({}, 'absent')
      }
    />
  )
}
