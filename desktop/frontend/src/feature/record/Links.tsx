// Where a record came from, and what came from it.
import { useLinks, useReadOnly } from '../../base/api/queries'
import type { CollectionProps, LinkGroup, Links as Linked, Rec, Schema } from '../../base/api/types'
import { Link, paths } from '../../base/ui/router'
import { useWords } from '../../base/i18n'
import { linksTo } from '../../base/schema/fields'
import { Chip, ProgressChip } from '../../base/ui/Chip'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { conclusions, unrecordedConclusions } from './conclusions'
import { DeriveButton } from './Derive'
import css from './links.module.css'
import { captionOf } from './naming'
import { OfferToClose } from './OfferToClose'
import page from './record.module.css'
import { dotted } from '../../base/format/text'
import { holderText } from './holder'
import { recordTexts } from './texts'

type Props = CollectionProps & {
  record: Pick<Rec, 'id'> & Partial<Rec>
  /** A register that has nothing from this record yet gets only its button, and no card. */
  brief?: boolean
}

export function Links({ schema, collection, record, brief = false }: Props) {
  const targets = linksTo(schema, collection.id)
  const { data, error } = useLinks(
    collection.id,
    record.id,
    targets.length > 0 || collection.fields.some(({ link }) => link !== undefined),
  )
  if (data === undefined) return error && <ProblemNote error={error} />
  return (
    <>
      <OfferToClose schema={schema} collection={collection} id={record.id} origins={data.origins} />
      {data.origins.length > 0 && <Origins origins={data.origins} />}
      {targets.map((target, i) => (
        <Derived
          key={i}
          {...{ schema, collection, record, brief, target }}
          links={data}
          progress={i === 0 ? data.progress : undefined}
        />
      ))}
    </>
  )
}

type DerivedProps = Props & { target: ReturnType<typeof linksTo>[number]; links: Linked; progress: Linked['progress'] }

/** What one register has from the record. It draws nothing if there is nothing to read and nothing to add. */
function Derived({ schema, collection, record, brief, target, links: { groups }, progress }: DerivedProps) {
  const { t, label } = useWords(recordTexts)
  const { id } = target.collection
  const children = groups.find((group) => group.collection === id && group.field === target.name)?.children ?? []
  const lines = id === conclusions ? unrecordedConclusions(record.values, groups) : []
  const isBare = brief === true && children.length === 0
  if (useReadOnly(target.collection) && children.length === 0 && progress === undefined) return null
  return (
    <section className={isBare ? css.bare : undefined} data-links={id}>
      <div className={css.head}>
        {!isBare && <h2>{id === collection.id ? t('links.parts') : label(target.collection.label)}</h2>}
        <ProgressChip progress={progress} />
        <DeriveButton schema={schema} target={target} origin={record.id} lines={lines} />
      </div>
      {lines.length > 0 && <p className={page.small}>{t('outgoing.fromMinutes', { n: lines.length })}</p>}
      <ul className={css.rows}>
        {children.map((child) => (
          <Child key={child.record.id} schema={schema} {...child} />
        ))}
      </ul>
    </section>
  )
}

function Origins({ origins }: Pick<Linked, 'origins'>) {
  const { t, label } = useWords(recordTexts)
  return (
    <section aria-label={t('links.origins')}>
      <h2>{t('links.origins')}</h2>
      <ol className={css.rows}>
        {origins.map(({ label: how, record }, i) => (
          <li key={i}>
            <span className={css.how}>{label(how)}</span>
            {record === null ? (
              t('links.gone')
            ) : (
              <Link to={paths.record(record.collection, record.id)}>{dotted(record.code, captionOf(record, t))}</Link>
            )}
          </li>
        ))}
      </ol>
    </section>
  )
}

/** A numbered child, such as a conclusion, is given away from its own row. */
function Child({ schema, record, ordinal, progress }: LinkGroup['children'][number] & { schema: Schema }) {
  const { t, label } = useWords(recordTexts)
  const { due, status } = record
  const targets = ordinal > 0 ? linksTo(schema, record.collection) : []
  const handling = dotted(
    ordinal === 0 && record.code,
    status && (holderText(record, t) ?? record.department),
    // "Waits for her approval" is the status too, and the chip says that work has ended.
    status && record.approver?.waiting !== true && due?.done !== true && label(status),
  )
  return (
    <li>
      {ordinal > 0 && <small>{ordinal}.</small>}
      <Link to={paths.record(record.collection, record.id)}>{captionOf(record, t)}</Link>
      {handling !== '' && <small className={css.handling}>{handling}</small>}
      {due !== null && (
        <Chip tone={due.late ? 'bad' : due.done ? 'ok' : due.urgent ? 'wait' : 'plain'}>{label(due)}</Chip>
      )}
      {progress === undefined && targets.length > 0 ? (
        <Chip tone="wait">{t('links.unassigned')}</Chip>
      ) : (
        <ProgressChip progress={progress} />
      )}
      {targets.map((target, i) => (
        <DeriveButton key={i} schema={schema} target={target} origin={record.id} />
      ))}
    </li>
  )
}
