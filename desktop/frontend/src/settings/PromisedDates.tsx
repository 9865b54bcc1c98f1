// What was promised to citizens for a day that turns out to be off: each with its new date, moved by one button.
import { Button } from '@mantine/core'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useRights } from '../api/queries'
import type { Promised, Rec } from '../api/types'
import { useNotice } from '../app/notices'
import { Link, paths } from '../app/router'
import { showMoment } from '../format/time'
import { useWords } from '../i18n'
import node from '../node/node.module.css'
import record from '../record/record.module.css'
import { ProblemNote } from '../ui/ProblemNote'

/** A day with a name is one of several on its page, and keeps quiet unless it moves a date. */
export function PromisedDates({ day, name }: { day: Pick<Rec, 'id' | 'version' | 'values'>; name?: string }) {
  const { t } = useWords()
  const { may } = useRights()
  const api = useApi()
  const client = useQueryClient()
  const notice = useNotice()
  const promised = useQuery({
    queryKey: ['records', 'promised', day.id, day.version],
    queryFn: () => api.promised(day.id),
    enabled: may('read'),
  })
  // Their list stays: the citizens are still to be called.
  const [moved, setMoved] = useState<Promised[] | null>(null)
  const move = useMutation({
    mutationFn: () => api.redate(day.id),
    onSuccess: () => {
      setMoved(promised.data ?? null)
      notice(t('care.redated'))
    },
    onSettled: () => client.invalidateQueries({ queryKey: ['records'] }),
  })
  if (promised.isError) return <ProblemNote error={promised.error} />
  const all = moved ?? promised.data
  if (all === undefined || day.values['LamViec'] === true) return null
  if (all.length === 0) return name === undefined && <p className={record.small}>{t('care.nonePromised')}</p>
  return (
    <section className={record.section} data-promised={all.length}>
      <h2>
        {name !== undefined && `${name}: `}
        {t('care.promised', { count: all.length })}
      </h2>
      {move.isError && <ProblemNote error={move.error} title={t('problem.notSaved')} />}
      <table className={node.table}>
        <thead>
          <tr>
            <th scope="col">{t('today.table.who')}</th>
            <th scope="col">{t('today.table.what')}</th>
            <th scope="col">{t('care.promisedFor')}</th>
            <th scope="col">{t('care.promisedNew')}</th>
          </tr>
        </thead>
        <tbody>
          {all.map((one) => (
            <tr key={one.id}>
              <th scope="row">
                <Link to={paths.record(one.collection, one.id)}>{one.who === '' ? one.code : one.who}</Link>
                <small>{one.phone}</small>
              </th>
              <td>{one.about}</td>
              <td>{showMoment(one.was_ms)}</td>
              <td>{showMoment(one.due_ms)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className={record.offer}>
        {t('care.promisedHow')}
        {moved !== null && <b>{t('care.redated')}</b>}
        {moved === null && may('write') && (
          <Button size="compact-sm" disabled={move.isPending} onClick={() => move.mutate()}>
            {t('care.redate', { count: all.length })}
          </Button>
        )}
      </p>
    </section>
  )
}
