// The conflicts of a record: every surviving value with who wrote it, where and when, and the choice.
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
import css from './record.module.css'
import { fieldText } from './said'

type Props = CollectionProps & { record: Rec; readOnly: boolean }

export function ConflictPanel({ schema, collection, record, readOnly }: Props) {
  const { t } = useWords()
  const notice = useNotice()
  // Settling is a save like any other, on the newest version that was seen, with the chosen value.
  const settle = useSaveValues(record, () => {
    notice(t('conflict.settled'))
    focusHeading()
  })
  const fields = collection.fields.filter((field) => isConflicted(record, field.name))
  if (fields.length === 0) return null
  const waits = record.conflicts.length > 0
  const title = t(waits ? 'conflict.title' : 'conflict.chosen')
  return (
    <section className={css.main} aria-label={title}>
      <Note tone={waits ? 'wait' : 'plain'} title={title}>
        <p>{t(waits ? 'conflict.explain' : 'conflict.explainChosen')}</p>
        {readOnly && <p>{t('conflict.readOnly')}</p>}
      </Note>
      {settle.isError && <ProblemNote error={settle.error} title={t('problem.notSaved')} />}
      {fields.map((field) => (
        <Siblings
          key={field.name}
          schema={schema}
          collection={collection}
          field={field}
          siblings={record.cells?.[field.name]?.siblings ?? []}
          keep={readOnly ? null : (value) => !settle.isPending && settle.mutate({ [field.name]: value })}
        />
      ))}
    </section>
  )
}

type SiblingsProps = CollectionProps & { field: Field; siblings: Sibling[]; keep: ((value: Value) => void) | null }

function Siblings({ schema, collection, field, siblings, keep }: SiblingsProps) {
  const { t, label, language } = useWords()
  const text = (value: Value) => fieldText(schema, collection, field, value, language, t) ?? t('conflict.emptyValue')
  const name = label(field.label)
  const columns: Column<Sibling>[] = [
    {
      id: 'value',
      header: t('conflict.value'),
      value: ({ value }) => text(value),
      detail: ({ shown }) => t(shown ? 'conflict.shown' : 'conflict.hidden'),
    },
    { id: 'by', header: t('conflict.officer'), value: ({ officer }) => officer, detail: (row) => row.device_name },
    {
      id: 'at',
      header: t('conflict.at'),
      kind: 'moment',
      value: ({ at_ms }) => at_ms,
      detail: ({ tick }) => <TickMark tick={tick} />,
    },
    {
      id: 'keep',
      header: '',
      kind: 'actions',
      cell: ({ value }) =>
        keep !== null && (
          <Button
            variant="default"
            onClick={() => keep(value)}
            aria-label={t('conflict.keepNamed', { value: text(value), field: name })}
          >
            {t('conflict.keep')}
          </Button>
        ),
    },
  ]
  return (
    <Card flush title={name} data-conflict-of={field.name}>
      <Table plain label={name} columns={columns} rows={siblings} rowKey={(_, index) => index} />
    </Card>
  )
}
