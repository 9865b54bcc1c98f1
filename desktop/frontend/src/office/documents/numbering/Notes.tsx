// What pages say about consecutive numbers: a series that waits for a person, and a number that was given twice.
import { Button, Group, TextInput } from '@mantine/core'
import { useState } from 'react'
import { useApi, useRights, useWrite } from '../../../base/api/queries'
import type { Collection, Rec } from '../../../base/api/types'
import { Link, paths } from '../../../base/ui/router'
import { useWords } from '../../../base/i18n'
import { Alert } from '../../../base/ui/alerts'
import { FormDialog } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { ConfirmButton } from './Confirm'
import { arrivalOf, yearOf } from './doubts'
import { needsConfirmation, useNumbering, useSeriesName, useSeriesState, type Series } from './series'
import { numberingCalls } from './calls'
import { numberingTexts } from './texts'

/** An alert, for as long as two documents share a number. */
export function DuplicateNumbers() {
  const { t } = useWords(numberingTexts)
  const duplicates = useNumbering().data?.duplicates ?? []
  const mayRead = useRights().may('read')
  const [first] = duplicates
  if (first === undefined) return null
  const title = t('numbering.duplicates', { count: duplicates.length })
  return (
    <Alert tone="bad" urgency="numbers" title={title} detailsLabel={t('alerts.details')}>
      <p data-duplicates={duplicates.length}>
        {t(first.register === 'documents' ? 'numbering.incoming' : 'numbering.outgoing')} {first.year}:{' '}
        {first.documents.map(({ id, number, deleted }, i) => (
          <span key={id}>
            {i > 0 && ' · '}
            {mayRead && !deleted ? <Link to={paths.record(first.register, id)}>{number}</Link> : number}
            {deleted && ` (${t('numbering.deleted')})`}
          </span>
        ))}
        . {t('numbering.duplicatesHint')}
      </p>
    </Alert>
  )
}

/** Above a register's list: the series that give no numbers now, though they should. */
export function StalledSeries({ collection }: { collection: Collection }) {
  const name = useSeriesName()
  const stalled = (series: Series) =>
    needsConfirmation(series) || (series.waiting.length > 0 && !['ready', 'external'].includes(series.state))
  return useNumbering()
    .data?.series.filter((series) => series.register === collection.id && stalled(series))
    .map((series) => (
      <Note key={series.id} tone={series.waiting.length > 0 ? 'wait' : 'plain'}>
        <SeriesLine series={series} name={series.kinds.length > 0 ? name(series) : ''} />
      </Note>
    ))
}

function SeriesLine({ series, name = '' }: { series: Series; name?: string }) {
  const { t } = useWords(numberingTexts)
  const state = useSeriesState()
  const count = series.waiting.length
  return (
    <Group gap="xs" data-series={series.state}>
      <span>
        {name !== '' && `${name}: `}
        {state(series)} {count > 0 && t('numbering.waiting', { count })}
      </span>
      {needsConfirmation(series) && <ConfirmButton series={series} />}
    </Group>
  )
}

type Props = { collection: Collection; record: Rec; readOnly: boolean }

/** On a document's page: why it has no number yet, or that another document has its number too. */
export function NumberNote({ collection, record, readOnly }: Props) {
  const { t } = useWords(numberingTexts)
  const api = useApi(numberingCalls)
  const status = useNumbering().data
  const ask = useWrite(['records'], () => api.renumber(collection.id, record.id, { version: record.version }))
  const waitsIn = status?.series.find(({ waiting }) => waiting.includes(record.id))
  const main = status?.series.find(({ id }) => id === collection.id)
  if (status?.duplicates.some(({ documents }) => documents.some(({ id }) => id === record.id)) === true)
    return (
      <Note tone="bad" title={t('numbering.shared')}>
        <p>{t('numbering.sharedHint')}</p>
        <div>{!readOnly && <RenumberButton collection={collection} record={record} />}</div>
      </Note>
    )
  const [year, thisYear] = [yearOf(arrivalOf(record.values)), yearOf(status?.today ?? '')]
  const inOtherYear = year !== '' && year !== thisYear
  if (waitsIn !== undefined)
    return (
      <Note tone="wait" title={t('numbering.waits')}>
        {(!inOtherYear || waitsIn.state !== 'ready') && <SeriesLine series={waitsIn} />}
        {waitsIn.state === 'elsewhere' && waitsIn.holder_name !== '' && (
          <p>{t('numbering.askHolder', { name: waitsIn.holder_name })}</p>
        )}
        {inOtherYear && <p>{t(year > thisYear ? 'numbering.laterYear' : 'numbering.earlierYear', { year })}</p>}
      </Note>
    )
  const unnumbered = collection.frozen === undefined && record.values[collection.consecutive ?? ''] === null
  // A delivered document gets its number when it is registered, and none if it is returned.
  const delivered = record.moves?.some(({ id }) => id === 'register') === true || record.values.TrangThai === 'returned'
  if (!unnumbered || delivered || readOnly || main === undefined || main.holder === '') return null
  return (
    <Note tone="plain">
      <Group gap="xs">
        {t('numbering.none')}
        <Button size="compact-sm" variant="default" onClick={() => ask.mutate()}>
          {t('numbering.ask')}
        </Button>
      </Group>
      {ask.isError && <ProblemNote error={ask.error} />}
    </Note>
  )
}

export function RenumberButton({ collection, record }: Omit<Props, 'readOnly'>) {
  const { t } = useWords(numberingTexts)
  const api = useApi(numberingCalls)
  const [typed, setTyped] = useState<string | null>(null)
  const number = typed?.trim() ?? ''
  const close = () => setTyped(null)
  const body = { version: record.version, number }
  const renumber = useWrite(['records'], () => api.renumber(collection.id, record.id, body), { onSuccess: close })
  return (
    <>
      <Button size="compact-sm" variant="default" onClick={() => setTyped('')}>
        {t('numbering.renumber')}
      </Button>
      {typed !== null && (
        <FormDialog
          title={t('numbering.renumber')}
          onClose={close}
          onSubmit={() => renumber.mutate()}
          mutation={renumber}
          submitLabel={t(number === '' ? 'numbering.takeNext' : 'form.save')}
        >
          <p>{t('numbering.renumberHint')}</p>
          <TextInput
            label={t('numbering.newNumber')}
            description={t('numbering.newNumberHint')}
            autoComplete="off"
            data-autofocus
            value={typed}
            onChange={(event) => setTyped(event.currentTarget.value)}
          />
        </FormDialog>
      )}
    </>
  )
}
