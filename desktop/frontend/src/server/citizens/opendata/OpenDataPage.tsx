// A province's open data: what is out, the choice of the next publication, and the earlier ones.
import { Button, Group, NativeSelect } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useWrite } from '../../../base/api/queries'
import { showDay, showMonth } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Part } from '../../../base/ui/Part'
import { Form, FormDialog } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { Card, Loaded } from '../../../base/ui/Page'
import { Table, type Column } from '../../../base/ui/Table'
import { emptyChoice, FigureFields } from './FigureFields'
import { Preview } from './Preview'
import { openDataKey, useDownload, useOpenData, currentOf } from './queries'
import { type OpenData, type Publication, type PublicationChoice, openDataCalls } from './calls'
import { openDataFirstTexts } from './texts.first'
import { openDataTexts } from './texts'

const monthsOf = ({ choice: { from, to } }: Publication) =>
  from === to ? showMonth(from) : `${showMonth(from)}–${showMonth(to)}`

export function OpenDataPage() {
  const { t } = useWords(openDataFirstTexts)
  return (
    <Part title={t('settings.openData')} hint={t('settings.openDataHint')}>
      <Loaded query={useOpenData()}>
        {(data) => (
          <>
            <Standing data={data} />
            <Choose data={data} />
            {data.publications.length > 0 && <History publications={data.publications} />}
          </>
        )}
      </Loaded>
    </Part>
  )
}

function Standing({ data }: { data: OpenData }) {
  const { t } = useWords(openDataTexts)
  const current = currentOf(data)
  if (current === undefined) return <Note tone="plain" title={t('openData.none')} />
  const out = t('openData.out', { months: monthsOf(current), day: showDay(data.update_by_ms) })
  return (
    <Note tone={data.stale ? 'wait' : 'plain'} title={data.stale ? t('openData.staleTitle') : out}>
      {data.stale && <span>{t('openData.staleHint')}</span>}
      <span>{t(data.served ? 'openData.served' : 'openData.notServed')}</span>
    </Note>
  )
}

/** The latest publication's choice, carried on to the latest month. The first time, nothing is chosen. */
function firstChoice({ offer, publications }: OpenData): PublicationChoice {
  const empty = { ...emptyChoice(offer, 12), licence: '' }
  const last = publications[0]?.choice
  if (last === undefined) return empty
  const figures = last.figures.filter((id) => offer.figures.some((figure) => figure.id === id))
  const from = offer.months.includes(last.from) ? last.from : (offer.months.at(-1) ?? empty.from)
  return { ...last, figures, from, to: empty.to }
}

function Choose({ data }: { data: OpenData }) {
  const { t } = useWords(openDataTexts)
  const api = useApi(openDataCalls)
  const [choice, setChoice] = useState(() => firstChoice(data))
  const [checked, setChecked] = useState(false)
  const preview = useMutation({ mutationFn: (chosen: PublicationChoice) => api.previewOpenData(chosen) })
  const change = (changed: Partial<PublicationChoice>) => {
    setChoice({ ...choice, ...changed })
    preview.reset()
  }
  const submit = () => {
    setChecked(true)
    if (choice.figures.length > 0 && choice.licence !== '') preview.mutate(choice)
  }
  const licences = data.licences.map(({ name, title }) => ({ value: name, label: title }))
  return (
    <Card title={t('openData.choose')}>
      <Form
        submitLabel={t('openData.preview')}
        busyLabel={t('openData.previewing')}
        mutation={preview}
        onSubmit={submit}
      >
        <FigureFields offer={data.offer} choice={choice} onChange={change} checked={checked}>
          <NativeSelect
            label={t('openData.licence')}
            data={[{ value: '', label: '' }, ...licences]}
            value={choice.licence}
            error={checked && choice.licence === '' && t('openData.chooseLicence')}
            onChange={(event) => change({ licence: event.currentTarget.value })}
          />
        </FigureFields>
      </Form>
      {preview.isSuccess && (
        <Preview
          key={preview.submittedAt}
          preview={preview.data}
          choice={preview.variables}
          onAgain={submit}
          onClose={preview.reset}
        />
      )}
    </Card>
  )
}

function History({ publications }: { publications: Publication[] }) {
  const { t } = useWords(openDataTexts)
  const download = useDownload()
  const [withdrawing, setWithdrawing] = useState<Publication | null>(null)
  const columns: Column<Publication>[] = [
    { id: 'at', header: t('openData.at'), kind: 'moment', value: ({ at_ms }) => at_ms, detail: ({ by }) => by },
    {
      id: 'content',
      header: t('openData.content'),
      value: (row) => t('openData.summary', { n: row.choice.figures.length, months: monthsOf(row) }),
      detail: ({ choice: { threshold, licence } }) => t('openData.terms', { threshold, licence }),
    },
    { id: 'state', header: t('openData.status'), width: 'fit', value: ({ state }) => t(`openData.state.${state}`) },
    {
      id: 'actions',
      header: '',
      kind: 'actions',
      cell: (row) => (
        <Group gap="xs" justify="end" wrap="nowrap">
          <Button variant="default" onClick={() => download.mutate(row.digest)}>
            {t('openData.download')}
          </Button>
          {row.state === 'current' && (
            <Button variant="default" onClick={() => setWithdrawing(row)}>
              {t('openData.withdraw')}
            </Button>
          )}
        </Group>
      ),
    },
  ]
  return (
    <Card flush title={t('openData.history')}>
      <Table
        label={t('openData.history')}
        columns={columns}
        rows={publications}
        error={download.error}
        rowKey={({ id }) => id}
        rowProps={({ state }) => ({ tone: state === 'current' ? undefined : 'muted' })}
      />
      {withdrawing !== null && <Withdraw publication={withdrawing} onClose={() => setWithdrawing(null)} />}
    </Card>
  )
}

function Withdraw({ publication, onClose }: { publication: Publication; onClose: () => void }) {
  const { t } = useWords(openDataTexts)
  const withdraw = useWrite(openDataKey, useApi(openDataCalls).withdrawOpenData, { onSuccess: onClose })
  const title = t('openData.withdraw')
  return (
    <FormDialog
      title={`${title} · ${t('settings.openData')}`}
      submitLabel={title}
      mutation={withdraw}
      onSubmit={() => withdraw.mutate(publication.id)}
      onClose={onClose}
    >
      <p>{t('openData.withdrawHint')}</p>
    </FormDialog>
  )
}
