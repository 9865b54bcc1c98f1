// One thing that waits for a person: what happened, in a sentence, and the ways to settle it.
import { Button } from '@mantine/core'
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useApi, useExistence, useWithheld } from '../../../base/api/queries'
import type { Collection, InboxItem, Said, Schema, Values } from '../../../base/api/types'
import { useNotice } from '../../../base/ui/notices'
import { Link, navigate, paths } from '../../../base/ui/router'
import { dotted } from '../../../base/format/text'
import { showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Finding } from '../../../feature/record/Finding'
import { leavePrefill } from '../../../feature/record/prefill'
import { saidText } from '../../../feature/record/said'
import { findField } from '../../../base/schema/fields'
import { focusHeading } from '../../../base/ui/focus'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import css from './inbox.module.css'
import { inboxCalls } from './calls'
import { reportsPaths } from '../../reports/paths'
import { fieldsTexts } from '../../../feature/fields/texts'
import { listTexts } from '../../../feature/list/texts'
import { recordTexts } from '../../../feature/record/texts'
import { booksTexts } from '../books/texts'
import { outgoingTexts } from '../../documents/outgoing/texts'
import { inboxFirstTexts } from './texts.first'
import { inboxTexts } from './texts'

type Props = { schema: Schema; item: InboxItem; readOnly: boolean }

/** The finding of an item that stands for a report. Such an item's title is the report's ID. */
const reportFinding = (item: InboxItem) => item.findings?.find(({ kind }) => kind === 'report_cells')

export function Item({ schema, item, readOnly }: Props) {
  const { t, label } = useWords(listTexts, booksTexts, inboxTexts)
  const collection = schema.collections.find((known) => known.id === item.collection)
  const what = collection === undefined ? item.collection : label(collection.label)
  return (
    <li className={css.item} data-kind={item.kind} data-record={item.record}>
      <div className={css.kind}>
        {t(item.findings?.[0]?.kind === 'closed_book' ? 'books.waiting' : `inbox.kind.${item.kind}`)}
        {item.kind !== 'fork' && <small>{dotted(item.commune, what)}</small>}
      </div>
      <div className={css.words}>
        <Sentence item={item} collection={collection} />
        {item.findings?.map((finding, index) => (
          <Finding
            key={index}
            schema={schema}
            finding={finding}
            under={{ collection: item.collection, id: item.record }}
            readOnly={readOnly}
          />
        ))}
        {item.damaged === true && <p>{t('list.damaged')}</p>}
        {(item.kind === 'late' || item.kind === 'refused') && (
          <Content schema={schema} collection={collection} wrote={item.wrote} />
        )}
      </div>
      <Actions item={item} collection={collection} readOnly={readOnly} />
    </li>
  )
}

function Sentence({ item, collection }: { item: InboxItem; collection: Collection | undefined }) {
  const { t, label, language } = useWords(inboxTexts)
  if (item.kind === 'fork') {
    const device = item.device_name === '' ? t('inbox.forkUnknown') : item.device_name
    const twice = item.twice === true
    const todo = twice ? 'inbox.twiceReport' : item.decided === true ? 'inbox.forkDecided' : 'inbox.forkReport'
    return (
      <p>
        <b>{device}</b>: {t(twice ? 'inbox.twice' : 'inbox.fork', { at: showMoment(item.at_ms) })} {t(todo)}
      </p>
    )
  }
  const title = item.caption ?? (item.title || item.record)
  const named = <b>{title}</b>
  const by = item.device_name === '' ? item.officer : `${item.officer} (${item.device_name})`
  if (item.findings !== undefined) return reportFinding(item) === undefined && <p>{named}</p>
  if (item.kind === 'conflict') {
    const fields = item.conflicts.map((name) => {
      const field = collection === undefined ? undefined : findField(collection, name)
      return field === undefined ? name : label(field.label)
    })
    return (
      <p>
        {named}: {t('inbox.conflict', { fields: fields.join(', ') })}
      </p>
    )
  }
  if (item.kind === 'number' || item.kind === 'overfull') {
    return (
      <p>
        {named}: {t(`inbox.${item.kind}`, { number: item.number })}
      </p>
    )
  }
  if (item.kind === 'refused') {
    const why = item.why === undefined ? '' : label(item.why)
    return (
      <p>
        {item.title !== '' && <>{named}: </>}
        {item.by === undefined
          ? t('inbox.hidden', { by, at: showMoment(item.at_ms), why })
          : t('inbox.refused', { by, at: showMoment(item.at_ms), why, peer: item.by })}
      </p>
    )
  }
  if (item.kind === 'late')
    return <p>{item.at_ms === 0 ? t('inbox.lateForgotten') : t('inbox.late', { by, at: showMoment(item.at_ms) })}</p>
  const deleted = item.deleted
  return (
    <p>
      {named}:{' '}
      {deleted === undefined
        ? t('inbox.editedOnly', { by, at: showMoment(item.at_ms) })
        : t('inbox.edited', {
            by,
            at: showMoment(item.at_ms),
            who: deleted.officer,
            deletedAt: showMoment(deleted.at_ms),
          })}
      {item.paid !== undefined && <b> {t('cash.paidAndDeleted', { amount: item.paid.toLocaleString(language) })}</b>}
    </p>
  )
}

function Content({ schema, collection, wrote }: { schema: Schema; collection: Collection | undefined; wrote: Said[] }) {
  const { t, label, language } = useWords(fieldsTexts, recordTexts, outgoingTexts)
  if (collection === undefined || wrote.length === 0) return null
  return (
    <dl className={css.content}>
      {wrote.map((said, i) => {
        const field = said.field === undefined ? undefined : findField(collection, said.field)
        if (field === undefined) return null
        return (
          <div key={i}>
            <dt>{label(field.label)}</dt>
            <dd>{saidText(schema, collection, said, language, t) ?? t('conflict.emptyValue')}</dd>
          </div>
        )
      })}
    </dl>
  )
}

function Actions({
  item,
  collection,
  readOnly,
}: {
  item: InboxItem
  collection: Collection | undefined
  readOnly: boolean
}) {
  const { t, label } = useWords(inboxTexts)
  if (item.kind === 'fork') return null // the province settles it, or who switches a machine off
  if (item.kind === 'late' || (item.kind === 'refused' && item.gone === true))
    return readOnly ? null : <LateActions item={item} collection={collection} />
  const hasChoice = item.kind === 'overfull' || (item.kind === 'conflict' && item.findings === undefined)
  const open = t(hasChoice && !readOnly ? 'inbox.settle' : 'inbox.open')
  const report = reportFinding(item)
  const to = report === undefined ? paths.record(item.collection, item.record) : reportsPaths.report(item.title)
  const title = report === undefined ? (item.caption ?? (item.title || item.record)) : label(report.question)
  return (
    <div className={css.actions}>
      {item.kind === 'refused' && !readOnly && (
        <RefusedActions item={item} title={title} status={collection?.status ?? null} />
      )}
      {item.kind === 'edited' && !readOnly && item.damaged !== true && <EditedActions item={item} title={title} />}
      <Button component={Link} to={to} variant="default" aria-label={`${open}: ${title}`}>
        {open}
      </Button>
    </div>
  )
}

function EditedActions({ item, title }: { item: InboxItem; title: string }) {
  const { t } = useWords(recordTexts, inboxFirstTexts)
  const notice = useNotice()
  const existence = useExistence((record) => {
    notice(record.deleted === undefined ? t('deleted.restored') : t('deleted.kept'), title)
    focusHeading()
  })
  if (useWithheld(item.collection, 'delete', 'deleted')) return t('limits.askColleague')
  const of = { collection: item.collection, id: item.record, version: item.version }
  const go = (to: 'remove' | 'restore') => {
    if (!existence.isPending) existence.mutate({ to, of })
  }
  return (
    <>
      {existence.isError && <ProblemNote error={existence.error} title={t('problem.notSaved')} />}
      <Button variant="default" onClick={() => go('restore')} aria-label={`${t('inbox.restore')}: ${title}`}>
        {t('inbox.restore')}
      </Button>
      {item.frozen !== true && (
        <Button variant="default" onClick={() => go('remove')} aria-label={`${t('inbox.keepDeleted')}: ${title}`}>
          {t('inbox.keepDeleted')}
        </Button>
      )}
    </>
  )
}

/** Opens the record's form with what wasn't taken; saving sends it again. */
function RefusedActions({ item, title, status }: { item: InboxItem; title: string; status: string | null }) {
  const { t } = useWords(inboxTexts)
  const dismiss = useDismiss(item)
  // A step that the province has rejected is made again, if at all, by the record's own panel of steps.
  const wrote = item.wrote.filter(
    ({ what, field }) => (what === 'written' || what === 'added') && (item.by !== undefined || field !== status),
  )
  const again = wrote.flatMap(({ field }) => (field === undefined ? [] : [field]))
  const resend = () => {
    leavePrefill({ collection: item.collection, record: item.record, values: writtenValues(wrote), again })
    navigate(paths.edit(item.collection, item.record))
  }
  return (
    <>
      {dismiss.isError && <ProblemNote error={dismiss.error} />}
      {again.length > 0 && (
        <Button variant="default" onClick={resend} aria-label={`${t('inbox.resend')}: ${title}`}>
          {t('inbox.resend')}
        </Button>
      )}
      <Button
        variant="default"
        onClick={() => !dismiss.isPending && dismiss.mutate()}
        aria-label={`${t('inbox.dismiss')}: ${title}`}
      >
        {t('inbox.dismiss')}
      </Button>
    </>
  )
}

function useDismiss(item: InboxItem) {
  const { t } = useWords(inboxTexts)
  const api = useApi(inboxCalls)
  const client = useQueryClient()
  const notice = useNotice()
  return useMutation({
    mutationFn: () => api.dismiss(item.id),
    onSuccess: () => {
      void client.invalidateQueries({ queryKey: ['inbox'] })
      notice(t('inbox.dismissed'))
      focusHeading()
    },
  })
}

function LateActions({ item, collection }: { item: InboxItem; collection: Collection | undefined }) {
  const { t } = useWords(inboxTexts)
  const dismiss = useDismiss(item)
  const values = collection === undefined ? {} : writtenValues(item.wrote)
  const remake = () => {
    leavePrefill({ collection: item.collection, values, settles: item.id })
    navigate(paths.new(item.collection))
  }
  return (
    <div className={css.actions}>
      {dismiss.isError && <ProblemNote error={dismiss.error} />}
      {Object.keys(values).length > 0 && (
        <Button variant="default" onClick={remake}>
          {t('inbox.remake')}
        </Button>
      )}
      <Button variant="default" onClick={() => !dismiss.isPending && dismiss.mutate()}>
        {t('inbox.dismiss')}
      </Button>
    </div>
  )
}

function writtenValues(wrote: Said[]): Values {
  const written = wrote.filter((said) => said.what === 'written' && said.field !== undefined)
  return Object.fromEntries(written.map((said) => [said.field ?? '', said.value ?? null]))
}
