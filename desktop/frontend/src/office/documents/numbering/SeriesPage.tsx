// The administrator's page: which machine holds each series, and which kinds of document have a series of their own.
import { Button, Group, Select } from '@mantine/core'
import { useState } from 'react'
import type { Schemas } from '../../../base/api/calls'
import { useApi, useWrite } from '../../../base/api/queries'
import type { Schema } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { Part } from '../../../base/ui/Part'
import { FormDialog } from '../../../base/ui/Form'
import { ManyChoices } from '../../../base/ui/ManyChoices'
import { Table, type Column } from '../../../base/ui/Table'
import { ConfirmButton } from './Confirm'
import { padded, useNumbering, useSeriesName, useSeriesState, type Series } from './series'
import { numberingCalls } from './calls'
import { numberingTexts } from './texts'

export function SeriesPage({ schema }: { schema: Schema }) {
  const { t } = useWords(numberingTexts)
  const { data, error } = useNumbering()
  const [name, state] = [useSeriesName(), useSeriesState()]
  const [appointing, appoint] = useState<Series | null>(null)
  const [regrouping, regroup] = useState<Series | null>(null)
  const outgoing = data?.series.find(({ id }) => id === 'outgoing')
  const actions = (series: Series) => (
    <Group justify="flex-end" gap={6} wrap="nowrap">
      <ConfirmButton series={series} />
      {series.kinds.length > 0 && (
        <Button size="compact-sm" variant="default" onClick={() => regroup(series)}>
          {t('record.edit')}
        </Button>
      )}
      <Button size="compact-sm" variant="default" data-appoint={series.id} onClick={() => appoint(series)}>
        {t('numbering.appoint')}
      </Button>
    </Group>
  )
  const columns: Column<Series>[] = [
    { id: 'name', header: t('numbering.series'), value: name },
    { id: 'state', header: t('numbering.holder'), value: state },
    { id: 'last', header: t('numbering.lastColumn'), value: ({ last }) => (last > 0 ? padded(last) : null) },
    { id: 'actions', header: '', kind: 'actions', cell: actions },
  ]
  return (
    <Part
      title={t('settings.numbering')}
      hint={t('settings.numberingHint')}
      action={
        outgoing && (
          <Button variant="default" onClick={() => regroup(outgoing)}>
            {t('numbering.add')}
          </Button>
        )
      }
    >
      <Table label={t('settings.numbering')} columns={columns} rows={data?.series} error={error} rowKey={(s) => s.id} />
      {appointing !== null && (
        <HolderDialog series={appointing} machines={data?.machines ?? []} close={() => appoint(null)} />
      )}
      {regrouping !== null && <KindsDialog schema={schema} series={regrouping} close={() => regroup(null)} />}
    </Part>
  )
}

type DialogProps = { series: Series; close: () => void }

function HolderDialog({ series, machines, close }: DialogProps & { machines: Schemas['NumberingMachine'][] }) {
  const { t } = useWords(numberingTexts)
  const api = useApi(numberingCalls)
  const choices = [
    ...machines.map(({ device, name }) => ({ value: device, label: name })),
    { value: 'external', label: t('numbering.external') },
  ]
  const present = series.state === 'external' ? 'external' : series.holder
  const [device, setDevice] = useState(choices.find(({ value }) => value === present)?.value ?? null)
  const appoint = useWrite(['records'], () => api.appointHolder(series.id, device ?? ''), { onSuccess: close })
  return (
    <FormDialog
      title={`${t('numbering.holder')} · ${useSeriesName()(series)}`}
      onClose={close}
      onSubmit={() => appoint.mutate()}
      mutation={appoint}
      disabled={device === null}
    >
      <Select
        label={t('numbering.holder')}
        placeholder={t('form.choose')}
        data={choices}
        value={device}
        onChange={setDevice}
        allowDeselect={false}
      />
      <p>{t(device === 'external' ? 'numbering.externalHint' : 'numbering.appointHint')}</p>
    </FormDialog>
  )
}

function KindsDialog({ schema, series, close }: DialogProps & { schema: Schema }) {
  const { t, label } = useWords(numberingTexts)
  const api = useApi(numberingCalls)
  const [kinds, setKinds] = useState(series.kinds)
  const save = useWrite(['records'], () => api.setSeriesKinds(series.id, kinds), { onSuccess: close })
  const adding = series.kinds.length === 0
  return (
    <FormDialog
      title={t('numbering.ownSeries')}
      onClose={close}
      onSubmit={() => save.mutate()}
      mutation={save}
      disabled={adding && kinds.length === 0}
    >
      <p>{t(adding ? 'numbering.addHint' : 'numbering.regroupHint')}</p>
      <ManyChoices
        label={t('numbering.kinds')}
        openOnFocus={false}
        data={
          schema.code_lists.LoaiVanBanDi?.items.map((item) => ({ value: item.code, label: label(item.label) })) ?? []
        }
        value={kinds}
        onChange={setKinds}
      />
    </FormDialog>
  )
}
