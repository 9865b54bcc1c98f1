// Hands an officer's open work, in all registers, to a colleague: when she leaves, or while she is away.
import { Button, NativeSelect } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState, type ReactNode } from 'react'
import { useApi, useNode, useRights } from '../../../base/api/queries'
import type { Schema } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { Dialog } from '../../../base/ui/Dialog'
import { Form } from '../../../base/ui/Form'
import { useSession } from '../../../base/ui/session'
import { Plan, Result } from './Outcomes'
import { accepted, useAssignees, useBatch, type BatchResult } from './useBatch'
import { type Assignee, type BatchRequest, type BatchRow, batchCalls } from './calls'
import { batchTexts } from './texts'

export function useMayHandOver(): boolean {
  const node = useNode().data
  return useRights().may('write') && node?.read_only === false
}

type Props = {
  schema: Schema
  /** The sign-in name of the officer whose work it is. */
  officer: string
  why: 'left' | 'away'
  /** The colleague who is proposed. */
  standIn?: string
  /** What the form does besides, and first. With it, the form can be sent without a colleague. */
  first?: { label: string; save: (then: () => void) => void; isPending: boolean; error: unknown }
  onClose: () => void
  children?: ReactNode
}

export function Handover({ schema, officer, why, standIn = '', first, onClose, children }: Props) {
  const { t } = useWords(batchTexts)
  const api = useApi(batchCalls)
  const may = useMayHandOver()
  const holdsWork = useNode().data?.role !== 'province'
  const assignees = useAssignees(may)
  const work = useQuery({
    queryKey: ['open-work', officer],
    queryFn: () => api.openWork(officer),
    enabled: may,
    staleTime: Infinity,
    gcTime: 0,
  })
  const [chosen, setChosen] = useState(standIn)
  const [result, setResult] = useState<BatchResult | null>(null)
  const colleagues = assignees.data?.officers.filter(({ id }) => id !== officer) ?? []
  const to = colleagues.find(({ id }) => id === chosen)
  const rows = work.data?.rows ?? []
  const request: BatchRequest | null =
    to === undefined || rows.length === 0 ? null : { action: 'assign', to: to.id, handover: why, rows }
  const batch = useBatch(request, to?.name, setResult)
  if (result !== null) return <Result result={result} onChange={setResult} onClose={onClose} />

  const n = accepted(batch.planned ?? []).length
  const error = first?.error ?? work.error ?? assignees.error ?? batch.error
  const reading = work.isLoading || assignees.isLoading || (request !== null && batch.planned === undefined)
  const handOver = () => (n > 0 ? batch.run.mutate() : onClose())
  return (
    <Form
      onSubmit={() => (first === undefined ? handOver() : first.save(handOver))}
      busy={first?.isPending === true || batch.run.isPending || (reading && error === null)}
      error={error}
      disabled={first === undefined && n === 0}
      submitLabel={first?.label ?? t('batch.handOver')}
      onCancel={onClose}
    >
      {children}
      {holdsWork && !may && <p>{t('batch.mayNot')}</p>}
      {work.data !== undefined && <Holdings schema={schema} rows={rows} />}
      {rows.length > 0 && (
        <OfficerSelect
          label={t('batch.to')}
          none={t(first === undefined ? 'batch.choose' : 'batch.nobody')}
          officers={colleagues}
          value={to?.id ?? ''}
          onChange={setChosen}
        />
      )}
      {request !== null && (batch.planned !== undefined || error === null) && (
        <Plan rows={batch.planned} to={to?.name} />
      )}
      {holdsWork && why === 'left' && <p>{t('batch.restUnassigned')}</p>}
    </Form>
  )
}

/** It reads the same whether or not there is restricted work that the officer can't see. */
function Holdings({ schema, rows }: { schema: Schema; rows: BatchRow[] }) {
  const { t, label } = useWords(batchTexts)
  const counts = schema.collections.flatMap((collection) => {
    const n = rows.filter((row) => row.collection === collection.id).length
    return n === 0 ? [] : `${label(collection.label)} (${n})`
  })
  if (rows.length === 0) return <p>{t('batch.holdsNone')}</p>
  return (
    <p>
      {t('batch.holds', { n: rows.length, what: counts.join(', ') })} {t('batch.onlySeen')}
    </p>
  )
}

type SelectProps = { label: string; none?: string; officers: Assignee[]; value: string; onChange: (id: string) => void }

function OfficerSelect({ label, none, officers, value, onChange }: SelectProps) {
  const options = officers.map(({ id, name }) => ({ value: id, label: name }))
  return (
    <NativeSelect
      label={label}
      data={none === undefined ? options : [{ value: '', label: none }, ...options]}
      value={value}
      onChange={(event) => onChange(event.currentTarget.value)}
    />
  )
}

/** For officers and leaders who don't manage the office, and so can't open its list of officers. */
export function AwayButton({ schema }: { schema: Schema }) {
  const { t, label } = useWords(batchTexts)
  const me = useSession().session.officer.id
  const [away, setAway] = useState<string | null>(null)
  const present = useAssignees(away !== null).data?.officers ?? []
  // Work that nobody took over stays with an officer who has left, or who may no longer open it.
  const former = (schema.code_lists['CanBo']?.items ?? [])
    .filter(
      ({ code, ended, no_work }) => (ended === true || no_work === true) && !present.some(({ id }) => id === code),
    )
    .map(({ code, ended, label: name }) => ({
      id: code,
      ended,
      name: ended === true ? `${label(name)} (${t('batch.hasLeft')})` : label(name),
    }))
  const why = former.some(({ id, ended }) => id === away && ended === true) ? 'left' : 'away'
  const close = () => setAway(null)
  if (!useMayHandOver()) return null
  return (
    <>
      <Button variant="default" onClick={() => setAway(me)}>
        {t('batch.handOver')}
      </Button>
      {away !== null && (
        <Dialog title={t('batch.handOver')} size="lg" onClose={close} closeOnClickOutside={false}>
          <OfficerSelect label={t('batch.from')} officers={[...present, ...former]} value={away} onChange={setAway} />
          <Handover key={away} schema={schema} officer={away} why={why} onClose={close} />
        </Dialog>
      )}
    </>
  )
}
