// What has to be decided about a record: first its findings, then the single fields that have several values.
import { Button } from '@mantine/core'
import { useSaveValues } from '../../base/api/queries'
import type { CollectionProps, Field, Rec, Sibling, Value } from '../../base/api/types'
import { useNotice } from '../../base/ui/notices'
import { useWords } from '../../base/i18n'
import { isConflicted } from '../../base/schema/fields'
import { focusHeading } from '../../base/ui/focus'
import { Note } from '../../base/ui/Note'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Table, type Column } from '../../base/ui/Table'
import { TickMark } from '../../base/ui/Tick'
import { Finding } from './Finding'
import { excerpts } from './excerpts'
import css from './record.module.css'
import { fieldText } from './said'
import { UncertainTime } from './UncertainTime'
import { useFindings } from '../../office/registers/inbox/queries'
import { fieldsTexts } from '../fields/texts'
import { outgoingTexts } from '../../office/documents/outgoing/texts'
import { recordTexts } from './texts'

type Props = CollectionProps & { record: Rec; readOnly: boolean }

export function ConflictPanel(props: Props) {
  const { schema, collection, record, readOnly } = props
  const { t } = useWords(recordTexts)
  const { data, error, isPending } = useFindings(record)
  // A disputed step is settled as a whole, so its fields aren't offered while its finding is being read.
  if (isPending && record.conflicts.some((name) => name === collection.status)) return null
  // A change after signing has its own note on the page, with the button that settles it.
  const findings = data?.items.filter(({ kind }) => kind !== 'signature') ?? []
  const covered = findings.flatMap(({ records, fields }) => (records[0]?.id === record.id ? fields : []))
  const hasChoice = (name: string) => isConflicted(record, name) && (record.cells?.[name]?.siblings.length ?? 0) > 1
  const fields = collection.fields.filter(({ name }) => hasChoice(name) && !covered.includes(name))
  const hasRivals = collection.fields.some(({ name }) => hasChoice(name))
  return (
    <>
      {record.overfull === true && (
        <Note tone="wait" title={t('conflict.overfull')}>
          <p>{t(!hasRivals ? 'conflict.leftOut' : readOnly ? 'conflict.readOnly' : 'conflict.explainOverfull')}</p>
        </Note>
      )}
      {error !== null && <ProblemNote error={error} />}
      {findings.map((finding, index) => (
        <Note key={index} tone="wait" title={t('inbox.decide')}>
          <Finding schema={schema} finding={finding} under={record} readOnly={readOnly} />
        </Note>
      ))}
      <FieldConflicts {...props} fields={fields} />
    </>
  )
}

function FieldConflicts({ schema, collection, record, readOnly, fields }: Props & { fields: Field[] }) {
  const { t } = useWords(recordTexts)
  const notice = useNotice()
  // Settling is a save like any other, on the newest version that was seen, with the chosen value.
  const settle = useSaveValues(record, () => {
    notice(t('conflict.settled'))
    focusHeading()
  })
  if (fields.length === 0) return null
  const waits = fields.some(({ name }) => record.conflicts.includes(name))
  const title = t(waits ? 'conflict.title' : 'conflict.chosen')
  return (
    <section className={css.main} aria-label={title}>
      {record.overfull !== true && (
        <Note tone={waits ? 'wait' : 'plain'} title={title}>
          <p>{t(readOnly ? 'conflict.readOnly' : waits ? 'conflict.explain' : 'conflict.explainChosen')}</p>
        </Note>
      )}
      {settle.isError && <ProblemNote error={settle.error} title={t('problem.notSaved')} />}
      {fields.map((field) => (
        <Siblings
          key={field.name}
          schema={schema}
          collection={collection}
          field={field}
          siblings={record.cells?.[field.name]?.siblings ?? []}
          folds={record.overfull === true}
          keep={readOnly ? null : (value) => !settle.isPending && settle.mutate({ [field.name]: value })}
        />
      ))}
    </section>
  )
}

type SiblingsProps = CollectionProps & {
  field: Field
  siblings: Sibling[]
  /** Shows an excerpt of each long text, which opens to the whole. */
  folds: boolean
  keep: ((value: Value) => void) | null
}

function Siblings({ schema, collection, field, siblings, folds, keep }: SiblingsProps) {
  const { t, label, language } = useWords(fieldsTexts, recordTexts, outgoingTexts)
  const text = (value: Value) => fieldText(schema, collection, field, value, language, t) ?? t('conflict.emptyValue')
  const name = label(field.label)
  const texts = siblings.map(({ value }) => text(value))
  const shown = folds ? excerpts(texts) : texts
  const columns: Column<Sibling>[] = [
    {
      id: 'value',
      header: t('conflict.value'),
      cell: (_, index) =>
        shown[index] === texts[index] ? (
          texts[index]
        ) : (
          <details className={css.version}>
            <summary>{shown[index]}</summary>
            <p>{texts[index]}</p>
          </details>
        ),
      detail: ({ shown }) => t(shown ? 'conflict.shown' : 'conflict.hidden'),
    },
    {
      id: 'by',
      header: t('conflict.officer'),
      width: folds ? '22%' : 'auto',
      value: ({ officer }) => officer,
      detail: (row) => row.device_name,
    },
    {
      id: 'at',
      header: t('conflict.at'),
      kind: 'moment',
      value: ({ at_ms }) => at_ms,
      detail: ({ tick, uncertain }) => (
        <>
          <TickMark tick={tick} />
          <UncertainTime uncertain={uncertain} />
        </>
      ),
    },
    {
      id: 'keep',
      header: '',
      kind: 'actions',
      cell: ({ value }, index) =>
        keep !== null && (
          <Button
            variant="default"
            onClick={() => keep(value)}
            aria-label={t('conflict.keepNamed', { value: shown[index], field: name })}
          >
            {t('conflict.keep')}
          </Button>
        ),
    },
  ]
  return (
    <Card flush title={name} data-conflict-of={field.name}>
      <Table label={name} columns={columns} rows={siblings} rowKey={(_, index) => index} allRows />
    </Card>
  )
}
