// A province looks at exactly what the centre would get of a report, and approves it.
import { Button, Checkbox } from '@mantine/core'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useRights } from '../../base/api/queries'
import { dotted } from '../../base/format/text'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { FormDialog } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { ProblemNote } from '../../base/ui/ProblemNote'
import css from './reports.module.css'
import { UnknownParts } from './SendButton'
import { Sheets } from './Sheets'
import { Withheld, WithoutTotal } from './Withheld'
import { type TotalPreview, reportsCalls } from './calls'
import { reportsTexts } from './texts'

/** The centre's receipt changes none of the province's records, so no event announces it. */
const receiptPollMs = 5000

/** It is `quiet` while the page has another main step. */
export function Approval({ id, quiet = false }: { id: string; quiet?: boolean }) {
  const { t } = useWords(reportsTexts)
  const api = useApi(reportsCalls)
  const writes = useRights().may('write')
  const [opened, setOpened] = useState(false)
  const { data: total, error } = useQuery({
    queryKey: ['records', 'report-total', id],
    queryFn: () => api.reportTotal(id),
    refetchInterval: ({ state }) => state.data?.approved?.arrived === false && receiptPollMs,
  })
  if (total === undefined) return error !== null && <ProblemNote error={error} />
  const { request, approved, coverage } = total
  const needed = approved === undefined || approved.outdated || (request.disaster && request.missing > 0)
  return (
    <ul className={css.card} data-card="approval">
      <li>
        <h2>{t('reports.centre.title')}</h2>
        <small>
          {dotted(
            request.due_ms > 0 && t('reports.due', { at: showMoment(request.due_ms) }),
            request.reminded_ms > 0 && t('reports.centre.reminded', { at: showMoment(request.reminded_ms) }),
            request.closed && t('reports.closed'),
          )}
        </small>
      </li>
      <li role="status">
        {t(`reports.centre.${approved === undefined ? 'unsent' : approved.arrived ? 'arrived' : 'onWay'}`)}
        {approved && (
          <small>
            {dotted(showMoment(approved.at_ms), approved.by, t('reports.centre.coverage', approved.coverage))}
          </small>
        )}
      </li>
      {approved?.outdated && (
        <li>
          <Note tone="wait">{t('reports.centre.changed')}</Note>
        </li>
      )}
      {writes && (coverage.answered > 0 || total.only_parts || approved) && (
        <li>
          <Button variant={needed && !quiet ? 'filled' : 'default'} onClick={() => setOpened(true)}>
            {t('reports.centre.preview')}
          </Button>
          {opened && <Preview id={id} first={total} close={() => setOpened(false)} />}
        </li>
      )}
    </ul>
  )
}

/** It doesn't follow the answers that arrive meanwhile, so the version that is approved is the one that was read. */
function Preview({ id, first, close }: { id: string; first: TotalPreview; close: () => void }) {
  const { t } = useWords(reportsTexts)
  const api = useApi(reportsCalls)
  const client = useQueryClient()
  const [total, setTotal] = useState(first)
  const long = total.long_numbers ?? []
  const confirmed = long.filter((number) => number.confirmed).map(({ key }) => key)
  const recount = useMutation({
    scope: { id },
    mutationFn: (keys: string[]) => api.previewReportTotal(id, keys),
    onSuccess: setTotal,
  })
  const approve = useMutation({
    mutationFn: () => api.approveReportTotal(id, total.version, confirmed),
    onSuccess: (approved) => {
      client.setQueryData(['records', 'report-total', id], approved)
      close()
    },
    onError: () => recount.mutate(confirmed),
  })
  const ticked = recount.isPending ? recount.variables : confirmed
  // A budget in đồng has hundreds of long numbers. Most are round, and only one identity number in a thousand is.
  const round = long.filter(({ value }) => value.endsWith('000')).map(({ key }) => key)
  const { answered, asked } = total.coverage
  return (
    <FormDialog
      size="72rem"
      title={t('reports.centre.title')}
      onClose={close}
      busy={approve.isPending || recount.isPending}
      error={approve.error ?? recount.error}
      submitLabel={t('reports.centre.approve')}
      enterSubmits={false}
      onSubmit={() => approve.mutate()}
    >
      <Note tone={answered < asked ? 'wait' : 'plain'}>{t('reports.centre.exactly', total.coverage)}</Note>
      {long.length > 0 && (
        <Note tone="wait" title={t('reports.centre.long')}>
          <p>{t('reports.centre.longHint')}</p>
          {round.length > 1 && (
            <div>
              <Button variant="default" my="xs" onClick={() => recount.mutate([...new Set([...ticked, ...round])])}>
                {t('reports.centre.round', { n: round.length })}
              </Button>
            </div>
          )}
          {long.map(({ key, commune, name, value }) => (
            <Checkbox
              key={key}
              label={`${commune}, ${name}: ${value}`}
              checked={ticked.includes(key)}
              onChange={({ currentTarget: { checked } }) =>
                recount.mutate(checked ? [...ticked, key] : ticked.filter((other) => other !== key))
              }
            />
          ))}
        </Note>
      )}
      <Sheets blocks={total.blocks} ranges={total.ranges} chosen={null} onChoose={() => undefined} />
      <UnknownParts parts={total.unknown} />
      <WithoutTotal parts={total.without_total} />
      <Withheld parts={total.withheld} />
    </FormDialog>
  )
}
