// Moving a record through its statuses: one button per step that the pack allows next,
// or the whole list where the pack names no order.
import { Button, Select } from '@mantine/core'
import { useState } from 'react'
import { RecordDelay } from '../../office/suggest/Delay'
import { useSaveValues } from '../../base/api/queries'
import type { CodeList, CollectionProps, Rec } from '../../base/api/types'
import { useNotice } from '../../base/ui/notices'
import { codeText, FieldValue } from '../fields/FieldValue'
import { pick, useWords } from '../../base/i18n'
import { findField, listOf, nextStatuses } from '../../base/schema/fields'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { DueWords, NextSteps } from './NextSteps'
import { TakeBackButton } from './TakeBack'
import css from './record.module.css'
import { recordTexts } from './texts'

export function StatusMoves({ schema, collection, record }: CollectionProps & { record: Rec }) {
  const { t } = useWords(recordTexts)
  const field = collection.status === null ? undefined : findField(collection, collection.status)
  const notice = useNotice()
  const move = useSaveValues(record, () => notice(t('status.moved'), t('record.saved')))
  if (field === undefined) return null
  const list = listOf(schema, field)
  const next = nextStatuses(collection, record.values[field.name])
  const go = (code: string) => !move.isPending && move.mutate({ [field.name]: code })
  return (
    <section className={css.card} aria-label={t('status.move')}>
      <h2>{t('status.move')}</h2>
      <p className={css.status}>
        <FieldValue schema={schema} field={field} value={record.values[field.name]} />
        <DueWords record={record} />
      </p>
      {record.due?.late === false && <RecordDelay record={record} />}
      {collection.moves.length > 0 ? (
        <NextSteps schema={schema} collection={collection} record={record} />
      ) : next === null ? (
        <AnyStatus key={record.version} list={list} now={record.values[field.name]} go={go} />
      ) : (
        <NextStatuses list={list} next={next} go={go} />
      )}
      <TakeBackButton record={record} />
      {move.isError && <ProblemNote error={move.error} title={t('problem.notSaved')} />}
    </section>
  )
}

type MovesProps = { list: CodeList | null; go: (code: string) => void }

function NextStatuses({ list, next, go }: MovesProps & { next: string[] }) {
  const { t, language } = useWords(recordTexts)
  if (next.length === 0) return <p className={css.small}>{t('status.none')}</p>
  return (
    <div className={css.moves} role="group" aria-label={t('status.to')}>
      {next.map((code) => (
        <Button
          key={code}
          variant="light"
          size="compact-sm"
          fullWidth
          justify="flex-start"
          onClick={() => go(code)}
          data-status={code}
        >
          → {codeText(list, code, language)}
        </Button>
      ))}
    </div>
  )
}

function AnyStatus({ list, now, go }: MovesProps & { now: unknown }) {
  const { t, language } = useWords(recordTexts)
  const [chosen, setChosen] = useState<string | null>(null)
  const data = (list?.items ?? [])
    .filter((item) => item.code !== now)
    .map((item) => ({ value: item.code, label: pick(item.label, language) }))
  const apply = () => {
    if (chosen !== null) go(chosen)
  }
  return (
    <div className={css.moves}>
      <Select
        data={data}
        value={chosen}
        onChange={setChosen}
        placeholder={t('status.choose')}
        aria-label={t('status.choose')}
        size="xs"
      />
      <Button size="compact-sm" onClick={apply} disabled={chosen === null}>
        {t('status.apply')}
      </Button>
    </div>
  )
}
