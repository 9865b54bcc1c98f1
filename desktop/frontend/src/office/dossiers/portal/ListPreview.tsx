// What importing a list will do: the four tabs, what it lacks, and how it is read.
import { Button } from '@mantine/core'
import type { ListChange, ListLine } from '../../../base/api/types'
import { capital, dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { Columns } from '../../imports/Columns'
import { FileLayout } from '../../imports/FileLayout'
import { type ImportRow, ImportRows } from '../../imports/ImportRows'
import { HowItIsRead, ImportTabs } from '../../imports/ImportTabs'
import css from '../../imports/page.module.css'
import { importsTexts } from '../../imports/texts'
import { withoutQuestions } from '../../imports/useAcceptance'
import type { PortalImport } from './calls'
import { isCertain, reopen, takenOf, undecided } from './choice'
import { skipping, useQuestions } from './listQuestions'
import { dayAndMonth, type ListView, officerField, useChangeWords } from './listView'
import { portalTexts } from './texts'

const endField = 'NgayKetThucXuLy'

type Listed = PortalImport['list']['missing'][number]

const plainRow = ({ row, who, about, code }: Listed): ImportRow => ({ key: `${row}`, who, says: about, hint: code })

export function ListPreview({ view }: { view: ListView }) {
  const { t, label } = useWords(portalTexts, importsTexts)
  const { plan, outcome, steps, ask } = view
  const { list, memory, reach } = plan
  const questions = useQuestions(view)
  const lineRow = useLineRow(view)
  const disabled = steps.save.isPending
  const remarksOn = (row: number) => plan.remarks.flatMap((one) => (one.row === row ? label(one.reason) : []))
  // The rows that have a remark come first, so that a long list doesn't hide it.
  const remarked = (rows: (ImportRow & { row: number })[]) =>
    rows
      .toSorted((a, b) => remarksOn(b.row).length - remarksOn(a.row).length)
      .map((one) => ({
        ...one,
        hint: [one.hint, ...remarksOn(one.row).map((text, i) => <Remark key={i} text={text} />)],
      }))
  const added = remarked([
    ...outcome.separate.map((one) => {
      const undo = () => steps.decide(reopen(steps.decisions, one.row))
      return { ...plainRow(one), row: one.row, answers: [{ label: t('portal.askAgain'), run: undo }] }
    }),
    ...list.missing.map((one) => {
      return { ...plainRow(one), row: one.row, answers: [{ label: t('portal.skip'), run: skipping(view, one.row) }] }
    }),
  ])
  const changed = remarked([
    ...outcome.confirmed.map((line) => ({ ...lineRow(line), row: line.row })),
    ...memory.credited.map((one) => ({ ...plainRow(one), row: one.row, says: t('portal.credited') })),
  ])
  const differing = outcome.confirmed.length + (list.total - list.lines.length) + memory.credited_rows
  const ends = outcome.choices.filter(({ fields }) => fields.includes(endField)).length
  const keeps = outcome.confirmed.filter((line) => takenOf(line, steps.decisions).length < line.changes.length).length
  const toCheck = (rows: { row: number }[]) => {
    const n = rows.filter(({ row }) => remarksOn(row).length > 0).length
    return n > 0 && t('importing.toCheck', { n })
  }
  const same = list.same - memory.credited_rows
  const table = (name: string, rows: ImportRow[], total?: number) => (
    <ImportRows label={name} rows={rows} total={total ?? rows.length} disabled={disabled} />
  )
  return (
    <>
      <ImportTabs
        questions={{
          count: questions.open.length,
          note: questions.summary,
          content: (
            <ImportRows
              label={t('importing.questions')}
              rows={questions.open}
              empty={t('importing.noQuestions')}
              disabled={disabled}
            />
          ),
        }}
        added={{
          count: outcome.added,
          label: t('portal.added'),
          note: toCheck(added) || (reach.new_from !== '' && t('portal.receivedBetween', newDays(plan))),
          content: table(t('portal.added'), added, outcome.added),
        }}
        changed={{
          count: outcome.updated,
          rows: differing,
          note: dotted(
            ends > 0 && t('portal.ends', { n: ends }),
            keeps > 0 && t('portal.kept', { n: keeps }),
            toCheck(changed),
          ),
          content: table(t('importing.changed'), changed, differing),
        }}
        same={{
          count: same,
          note:
            dotted(
              plan.deleted > 0 && t('portal.deleted', { n: plan.deleted }),
              memory.skipped.length > 0 && t('portal.skippedRows', { n: memory.skipped.length }),
              plan.repeated > 0 && t('importing.repeated', { n: plan.repeated }),
            ) || t('importing.untouched'),
          content: table(t('importing.same'), memory.agreeing.map(plainRow), same),
        }}
        notes={
          <>
            {reach.lacks > 0 && (
              <Note tone="wait">
                <div className={css.withStep}>
                  {t('portal.lacks', { n: reach.lacks, day: dayAndMonth(reach.from) })}
                  <Button variant="default" size="compact-sm" onClick={() => ask({ about: 'lacking' })}>
                    {t('portal.seeLacking', { n: reach.lacks })}
                  </Button>
                </div>
              </Note>
            )}
            {reach.lacks === 0 && reach.gap_from && reach.gap_until && (
              <Note tone="wait">
                <div className={css.withStep}>
                  {t('portal.gap', { from: dayAndMonth(reach.gap_from), to: dayAndMonth(reach.gap_until) })}
                  <Button variant="default" size="compact-sm" onClick={() => steps.answer({ no_receipts: true })}>
                    {t('portal.noReceipts')}
                  </Button>
                </div>
              </Note>
            )}
            {plan.older && <Note tone="wait">{t('portal.older')}</Note>}
            {plan.preview.layout?.questions.map((doubt, i) => (
              <Note key={i} tone="wait">{`${capital(label(doubt))}.`}</Note>
            ))}
          </>
        }
      />
      <HowItIsRead known={memory.familiar} says={t('portal.asBefore')} link={t('portal.howRead')}>
        {questions.answered.length > 0 && table(t('portal.answers'), questions.answered)}
        <ListColumns view={view} />
      </HowItIsRead>
    </>
  )
}

const newDays = ({ reach }: PortalImport) => ({ from: dayAndMonth(reach.new_from), to: dayAndMonth(reach.new_until) })

function Remark({ text }: { text: string }) {
  return <span className={css.remark}>{capital(text)}</span>
}

function useLineRow(view: ListView) {
  const { t } = useWords(portalTexts)
  const { name, value } = useChangeWords(view)
  const { decisions } = view.steps
  return (line: ListLine): ImportRow => {
    const taken = takenOf(line, decisions)
    const left = line.changes.filter(({ field }) => !taken.includes(field))
    const describe = (change: ListChange) => `${name(change)}: ${value(change, change.theirs)}`
    return {
      key: `${line.row} ${line.id}`,
      who: line.who,
      says: dotted(...line.changes.filter(({ field }) => taken.includes(field)).map(describe)),
      hint: left.length > 0 && t('portal.keeps', { what: left.map(name).join(', ') }),
      answers: [
        !isCertain(line) && { label: t('portal.askAgain'), run: () => view.steps.decide(reopen(decisions, line.row)) },
        { label: t('portal.compare'), run: () => view.ask({ about: 'row', row: line.row }) },
      ],
    }
  }
}

function ListColumns({ view: { schema, collection, plan, steps } }: { view: ListView }) {
  const { t, label } = useWords(portalTexts)
  const { preview } = plan
  const { reading } = steps.answers
  const disabled = steps.save.isPending
  const didTheWork = { vi: t('portal.didTheWork'), en: t('portal.didTheWork') }
  const fields = collection.fields
    .filter(({ name }) => plan.fields.includes(name))
    .map((field) => (field.name === officerField ? { ...field, label: didTheWork } : field))
  const lacking = fields.filter(({ name }) => preview.lacking.includes(name)).map((field) => label(field.label))
  // Answers go by a row's number, which means another row in another sheet.
  const readOtherRows = (sheets: NonNullable<typeof reading.sheets>) => {
    steps.decide({ ...undecided, meanings: steps.decisions.meanings })
    steps.answer({ reading: { sheets }, skip: [], gone: [], no_receipts: false })
  }
  const notes = [
    ...withoutQuestions(plan.notes, preview.layout),
    ...plan.remarks.flatMap(({ row, reason }) => (row === 0 ? reason : [])),
  ]
  return (
    <>
      <div className={css.quiet}>
        {lacking.length > 0 && <p>{t('portal.lacking', { fields: lacking.join(', ') })}</p>}
        {notes.map((note, i) => (
          <p key={i}>{capital(label(note))}</p>
        ))}
      </div>
      <Columns
        schema={schema}
        collection={{ ...collection, fields }}
        preview={{ ...preview, lacking: [], columns: preview.columns.map((column) => ({ ...column, bare: false })) }}
        choices={reading}
        choose={(choices) => steps.answer({ reading: choices })}
        disabled={disabled}
      />
      <FileLayout
        oneSheet
        layout={preview.layout}
        choices={reading.sheets}
        choose={(sheets, otherColumns) =>
          otherColumns ? readOtherRows(sheets) : steps.answer({ reading: { ...reading, sheets } })
        }
        disabled={disabled}
      />
    </>
  )
}
