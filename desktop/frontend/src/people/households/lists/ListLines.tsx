// Who is new, changed or gone in a list, and which rows are held back or refused.
import { Checkbox, NativeSelect } from '@mantine/core'
import { useState } from 'react'
import { showCount } from '../../../base/format/number'
import { Tabs } from '../../../base/ui/Tabs'
import { showDate } from '../../../base/format/time'
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { Card } from '../../../base/ui/Page'
import { Table, type Column } from '../../../base/ui/Table'
import css from './lists.module.css'
import type { ListImport } from './useListImport'
import type { ListLine, ListPreview } from './calls'
import { importsTexts } from '../../../office/imports/texts'
import { householdListsTexts } from './texts'

/** Those that need a look come first. */
const outcomes = ['died', 'doubtful', 'held', 'unmatched', 'refused', 'gone', 'changed', 'new', 'noted'] as const
type Outcome = (typeof outcomes)[number]

/** The labels of the ticks for one line and for all. */
const takeWords = {
  died: ['lists.recordDeath', 'lists.recordDeaths'],
  doubtful: ['lists.takeAnyway', 'lists.takeAllAnyway'],
  held: ['lists.take', 'lists.takeAll'],
} as const

/** Without `steps` the list is imported, and nothing can be chosen any more. */
export function ListLines({ preview, steps }: { preview: ListPreview; steps?: ListImport }) {
  const { t, label, language } = useWords(importsTexts, householdListsTexts)
  const [picked, setPicked] = useState<Outcome>()
  const { counts } = preview
  const present = outcomes.filter((outcome) => counts[outcome] > 0)
  const shown = picked !== undefined && present.includes(picked) ? picked : present[0]
  if (shown === undefined && counts.unchanged === 0) return null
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
  const hint = shown === undefined ? undefined : hints[shown]
  const asksAbsent = shown === 'gone' || preview.notes.length > 0 || steps?.choices.absent !== undefined
  return (
    <Card flush aria-label={t('lists.result')}>
      <div className={css.counts}>
        <Tabs
          name={t('lists.result')}
          options={present}
          chosen={shown}
          words={(outcome) => t(`lists.outcomes.${outcome}`)}
          count={(outcome) => counts[outcome]}
          tabProps={(outcome) => ({ 'data-outcome': outcome, 'data-late': outcome === 'refused' })}
          choose={setPicked}
        />
        {counts.unchanged > 0 && (
          <span>
            <b>{showCount(counts.unchanged, language)}</b> {t('lists.outcomes.unchanged')}
          </span>
        )}
      </div>
      {(hint !== undefined || asksAbsent) && (
        <div className={css.options}>
          {hint !== undefined && <p className={css.quiet}>{hint}</p>}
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
      {shown !== undefined && (
        <div className={css.lines}>
          <Table
            key={shown}
            exportable
            label={`${t('lists.title')}: ${t(`lists.outcomes.${shown}`)}`}
            columns={columns}
            rows={lines}
            rowKey={(_, index) => index}
            footer={counts[shown] > lines.length && t('lists.first', { n: showCount(lines.length, language) })}
          />
        </div>
      )}
    </Card>
  )
}

function Absent({ steps: { choices, choose } }: { steps: ListImport }) {
  const { t } = useWords(householdListsTexts)
  return (
    <NativeSelect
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
