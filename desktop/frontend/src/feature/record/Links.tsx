// Where a record came from, and what came from it.
import { useLinks } from '../../base/api/queries'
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
  const { t, label } = useWords(recordTexts)
  const targets = linksTo(schema, collection.id)
  const { data, error } = useLinks(
    collection.id,
    record.id,
    targets.length > 0 || collection.fields.some(({ link }) => link !== undefined),
  )
  if (data === undefined) return error && <ProblemNote error={error} />
  const concluded = unrecordedConclusions(record.values, data.groups)
  const linesFor = ({ collection: { id } }: (typeof targets)[number]) => (id === conclusions ? concluded : [])
  const childrenOf = ({ collection: { id }, name }: (typeof targets)[number]) =>
    data.groups.find((group) => group.collection === id && group.field === name)?.children ?? []
  const isBare = (target: (typeof targets)[number]) => brief && childrenOf(target).length === 0
  return (
    <>
      <OfferToClose schema={schema} collection={collection} id={record.id} origins={data.origins} />
      {data.origins.length > 0 && <Origins origins={data.origins} />}
      {targets.map((target, i) => (
        <section key={i} className={isBare(target) ? css.bare : undefined} data-links={target.collection.id}>
          <div className={css.head}>
            {!isBare(target) && (
              <h2>{target.collection.id === collection.id ? t('links.parts') : label(target.collection.label)}</h2>
            )}
            {i === 0 && <ProgressChip progress={data.progress} />}
            <DeriveButton schema={schema} target={target} origin={record.id} lines={linesFor(target)} />
          </div>
          {linesFor(target).length > 0 && (
            <p className={page.small}>{t('outgoing.fromMinutes', { n: concluded.length })}</p>
          )}
          <ul className={css.rows}>
            {childrenOf(target).map((child) => (
              <Child key={child.record.id} schema={schema} {...child} />
            ))}
          </ul>
        </section>
      ))}
    </>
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
            <small>{label(how)}</small>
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
  return (
    <li>
      <small>{ordinal > 0 ? `${ordinal}.` : record.code}</small>
      <Link to={paths.record(record.collection, record.id)}>{captionOf(record, t)}</Link>
      {status !== null && <small>{dotted(holderText(record, t) ?? record.department, label(status))}</small>}
      {due !== null && <Chip tone={due.late ? 'bad' : due.done ? 'ok' : 'plain'}>{label(due)}</Chip>}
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
