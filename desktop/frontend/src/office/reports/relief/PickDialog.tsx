// Takes affected households from the office's list, with their size, poverty class and their heads' years of birth.
import { NativeSelect, TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import type { Schemas } from '../../../base/api/calls'
import { newKey } from '../../../base/api/idempotency'
import { useApi, useSearchPage, useWrite } from '../../../base/api/queries'
import type { Rec, Values } from '../../../base/api/types'
import { nameKey } from '../../../base/format/fold'
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { findField, listOf, textIn } from '../../../base/schema/fields'
import { FormDialog } from '../../../base/ui/Form'
import { Table, type Column } from '../../../base/ui/Table'
import { useSelection } from '../../../feature/list/useSelection'
import { damages, namingOf, useTexts, type Pack } from './relief'
import css from './relief.module.css'
import { maxBatch } from '../../registers/batch/calls'
import type { ReliefList } from '../calls'
import { residentsCalls } from '../../people/residents/calls'
import { reliefTexts } from './texts'

/** What an entry takes over. It stays as it was on that day, whatever later lists say. */
export function takenFrom({ id, head, hamlet_code: hamlet, members, reviews }: Schemas['HouseholdView']): Values {
  const born = members.find(({ relation, name }) => relation === 'Chủ hộ' && nameKey(name) === nameKey(head))?.born
  return {
    Ho: id,
    ChuHo: head,
    Thon: hamlet ?? null,
    NamSinh: Number(born?.slice(0, 4)) || null,
    SoKhau: members.filter(({ status }) => status === 'present').length || null,
    PhanLoai: reviews[0]?.class ?? null,
  }
}

export function PickDialog({ pack, list, close }: { pack: Pack; list: ReliefList; close: () => void }) {
  const { t, label } = useWords(reliefTexts)
  const api = useApi(residentsCalls)
  const { heading, text } = useTexts(pack)
  const [key] = useState(newKey)
  const [typed, setTyped] = useState('')
  const [hamlet, setHamlet] = useState('')
  const [selected, select] = useState<string[]>([])
  const found = useSearchPage('households', {
    text: typed,
    filters: hamlet === '' ? [] : [{ field: 'Thon', op: 'eq', value: hamlet }],
    limit: hamlet === '' ? 30 : maxBatch,
  })
  const rows = found.data?.items ?? []
  const isListed = (id: string) => list.households.some(({ values }) => values.Ho === id)
  const hasNamesake = (row: Rec) => rows.some((other) => other !== row && other.title === row.title)
  const boxes = useSelection(
    rows.filter(({ id }) => !isListed(id)),
    { selected, select },
    Infinity,
  )
  const addAll = async () => {
    for (const id of selected.filter((one) => !isListed(one))) {
      const values = { ...takenFrom(await api.household('households', id)), Ngay: list.day, ...namingOf(list.disaster) }
      await api.create(damages, values, key.slice(0, 16) + id)
    }
  }
  const add = useWrite(['records'], addAll, { onSuccess: close })
  const columns: Column<Rec>[] = [
    { ...boxes, cell: (row, i) => !isListed(row.id) && boxes.cell?.(row, i) },
    {
      id: 'head',
      header: heading('ChuHo'),
      value: ({ title }) => title,
      detail: (row) => (isListed(row.id) ? t('relief.listed') : hasNamesake(row) && <Members id={row.id} />),
    },
    { id: 'hamlet', header: heading('Thon'), value: (row) => dotted(text(row, 'Thon'), textIn(row.values, 'DiaChi')) },
  ]
  const field = findField(pack.collection, 'Thon')
  const hamlets = (field && listOf(pack.schema, field)?.items) ?? []
  return (
    <FormDialog
      title={t('relief.pick')}
      size="lg"
      onClose={close}
      onSubmit={() => add.mutate()}
      mutation={add}
      disabled={selected.length === 0}
      submitLabel={t('relief.add', { n: selected.length })}
    >
      <div className={css.bar}>
        <TextInput
          type="search"
          label={t('relief.find')}
          value={typed}
          onChange={(event) => setTyped(event.currentTarget.value)}
          onKeyDown={(event) => event.key === 'Enter' && !event.ctrlKey && event.preventDefault()}
          data-autofocus
        />
        <NativeSelect
          label={heading('Thon')}
          value={hamlet}
          onChange={(event) => setHamlet(event.currentTarget.value)}
          data={[
            { value: '', label: t('relief.allHamlets') },
            ...hamlets.map((item) => ({ value: item.code, label: label(item.label) })),
          ]}
        />
      </div>
      <div className={css.found}>
        <Table
          label={t('relief.pick')}
          columns={columns}
          rows={found.data?.items}
          error={found.error}
          rowKey={({ id }) => id}
          empty={t('relief.notInList')}
        />
      </div>
      {(found.data?.total ?? 0) > rows.length && <p>{t('relief.more', { n: rows.length })}</p>}
    </FormDialog>
  )
}

/** Tells the households of namesakes apart. */
function Members({ id }: { id: string }) {
  const api = useApi(residentsCalls)
  const { data } = useQuery({ queryKey: ['members', id], queryFn: () => api.household('households', id) })
  return data?.members
    .slice(0, 3)
    .map(({ name, born }) => `${name} ${born.slice(0, 4)}`)
    .join(', ')
}
