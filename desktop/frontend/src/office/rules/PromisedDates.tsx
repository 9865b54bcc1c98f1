// What was promised to citizens for a day that turns out to be off: each with its new date, moved by one button.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useRights, useWrite } from '../../base/api/queries'
import type { Rec } from '../../base/api/types'
import { useNotice } from '../../base/ui/notices'
import { paths } from '../../base/ui/router'
import { useWords } from '../../base/i18n'
import { procedureText } from '../../base/i18n/procedures'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Table, type Column } from '../../base/ui/Table'
import css from '../../base/ui/settings.module.css'
import { type Promised, rulesCalls } from './calls'
import { rulesFirstTexts } from './texts.first'

/** A day with a name is one of several on its page, and keeps quiet unless it moves a date. */
export function PromisedDates({ day, name }: { day: Pick<Rec, 'id' | 'version' | 'values'>; name?: string }) {
  const { t } = useWords(rulesFirstTexts)
  const { may } = useRights()
  const api = useApi(rulesCalls)
  const notice = useNotice()
  const promised = useQuery({
    queryKey: ['records', 'promised', day.id, day.version],
    queryFn: () => api.promised(day.id),
    enabled: may('read'),
  })
  // Their list stays: the citizens are still to be called.
  const [moved, setMoved] = useState<Promised[] | null>(null)
  const move = useWrite(['records'], () => api.redate(day.id), {
    onSuccess: () => {
      setMoved(promised.data ?? null)
      notice(t('care.redated'))
    },
  })
  if (promised.isError) return <ProblemNote error={promised.error} />
  const all = moved ?? promised.data
  if (all === undefined || day.values['LamViec'] === true) return null
  if (all.length === 0) return name === undefined && <p className={css.gone}>{t('care.nonePromised')}</p>
  const columns: Column<Promised>[] = [
    { id: 'who', header: t('today.table.who'), value: (one) => one.who || one.code, detail: (one) => one.phone },
    { id: 'what', header: t('today.table.what'), value: (one) => procedureText(one.about) },
    { id: 'was', header: t('care.promisedFor'), kind: 'moment', value: (one) => one.was_ms },
    { id: 'due', header: t('care.promisedNew'), kind: 'moment', value: (one) => one.due_ms },
  ]
  const title = t('care.promised', { count: all.length })
  const footer = (
    <>
      {t('care.promisedHow')}
      {moved !== null && <b>{t('care.redated')}</b>}
      {moved === null && may('write') && (
        <Button disabled={move.isPending} onClick={() => move.mutate()}>
          {t('care.redate', { count: all.length })}
        </Button>
      )}
    </>
  )
  return (
    <Card title={name === undefined ? title : `${name}: ${title}`} flush data-promised={all.length}>
      {move.isError && <ProblemNote error={move.error} title={t('problem.notSaved')} />}
      <Table
        label={title}
        columns={columns}
        rows={all}
        rowKey={(one) => one.id}
        href={(one) => paths.record(one.collection, one.id)}
        footer={footer}
      />
    </Card>
  )
}
