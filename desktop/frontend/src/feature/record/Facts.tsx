// A record's fields, with their values and warnings.
import { Children, type ReactNode } from 'react'
import type { Field, Rec, Schema, Value } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { isDayKind, listOf } from '../../base/schema/fields'
import { Icon } from '../../base/ui/icons'
import { Card } from '../../base/ui/Page'
import type { DataAttributes } from '../../base/ui/Table'
import { FieldValue } from '../fields/FieldValue'
import { sentFacts } from '../list/sentFields'
import { withUnit } from '../../office/rules/describe'
import { rulesFirstTexts } from '../../office/rules/texts.first'
import { shownValue } from './shownValue'
import { ruledValues } from './stored'
import css from './view.module.css'
import { recordTexts } from './texts'

type FactProps = { schema: Schema; field: Field; record: Rec; flags: Rec['flags'] }

export function Fact({ schema, field, record, flags }: FactProps): ReactNode {
  const { t, label } = useWords(recordTexts, rulesFirstTexts)
  const dayKind = isDayKind({ id: record.collection }, field)
  const value = withNames(record, shownValue(schema, record, field), listOf(schema, field)?.records === 'officers')
  const ruled = ruledValues(schema, record, field)
  if (ruled !== undefined)
    return ruled.fields.map((one) => (
      <Fact key={one.name} schema={schema} field={withUnit(one, t)} record={{ ...record, ...ruled }} flags={[]} />
    ))
  const sent = sentFacts(record, field)
  if (sent.length > 0)
    return sent.map(([name, text], i) => (
      <div key={i}>
        <dt>{name}</dt>
        <dd>{text}</dd>
      </div>
    ))
  return (
    <div data-field={field.name}>
      <dt>{dayKind ? t('record.dayKind.label') : label(field.label)}</dt>
      <dd>
        {dayKind ? (
          t(value === true ? 'record.dayKind.worked' : 'record.dayKind.off')
        ) : (
          <FieldValue schema={schema} field={field} value={value} />
        )}
        {record.conflicts.includes(field.name) && (
          <span className={css.flag}>
            <Icon name="conflict" /> {t('conflict.mark')}
          </span>
        )}
        {flags.map((flag) => (
          <span key={flag.check} className={css.flag}>
            <Icon name="warning" /> {label(flag.message)}
          </span>
        ))}
      </dd>
    </div>
  )
}

/** A province's list of officers is empty, so a commune's record brings the names of its own. */
function withNames({ officer_names: names }: Rec, value: Value | undefined, ofOfficers: boolean) {
  if (!ofOfficers || names === undefined) return value
  const nameOf = (id: string) => names[id] ?? id
  return Array.isArray(value) ? value.map(nameOf) : typeof value === 'string' ? nameOf(value) : value
}

type FactsProps = DataAttributes & { title?: string | undefined; aside?: ReactNode; children: ReactNode }

/** A section of a record's page, with a name and a value on each line. */
export function Facts({ children, ...card }: FactsProps) {
  return <Card {...card}>{Children.toArray(children).length > 0 && <dl className={css.facts}>{children}</dl>}</Card>
}
