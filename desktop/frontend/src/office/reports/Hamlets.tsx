// A report asks the hamlets for its empty cells, and takes their answers once an officer has confirmed them.
import { Button, Checkbox } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useSearch } from 'wouter/use-browser-location'
import { useApi } from '../../base/api/queries'
import { useNow } from '../../base/api/useNow'
import { fingerprint } from '../../base/format/fingerprint'
import { dayMs } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { FormDialog } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { Reading } from '../../base/ui/Reading'
import { Link, navigate } from '../../base/ui/router'
import { Table } from '../../base/ui/Table'
import { AskDialog } from '../people/hamletquestions/AskDialog'
import { hamletQuestionsPaths } from '../people/hamletquestions/paths'
import { useAsksHamlets } from '../people/hamletquestions/queries'
import { useReportChange, withSeparators } from './queries'
import css from './reports.module.css'
import { type Report, type ReportOffer, reportsCalls } from './calls'
import { reportsPaths } from './paths'
import { reportsTexts } from './texts'

const mostQuestions = 8
const hourMs = dayMs / 24

/** The hamlets get a day, but no longer than until two hours before the report is due, or else halfway to that. */
export function proposedDeadline(now: number, due: number) {
  const latest = due > now ? Math.max(due - 2 * hourMs, (now + due) / 2) : Infinity
  const proposed = Math.min(now + dayMs, latest)
  return proposed - now > hourMs ? proposed - (proposed % hourMs) : Math.round(proposed)
}

export function AskHamlets({ report }: { report: Report }) {
  const { t } = useWords(reportsTexts)
  const [opened, setOpened] = useState(false)
  const asks = useAsksHamlets()
  if (!asks || report.disaster) return null
  return (
    <>
      <Button variant="default" onClick={() => setOpened(true)}>
        {t('reports.hamlets.ask')}
      </Button>
      {opened && <PickCells report={report} close={() => setOpened(false)} />}
    </>
  )
}

function PickCells({ report, close }: { report: Report; close: () => void }) {
  const { t } = useWords(reportsTexts)
  const api = useApi(reportsCalls)
  const now = useNow()
  const { data, error } = useQuery({
    queryKey: ['report questions', report.id],
    queryFn: () => api.reportQuestions(report.id),
    gcTime: 0,
  })
  const all = data ?? []
  const [changed, setPicked] = useState<string[]>()
  const picked = changed ?? (all.length <= mostQuestions ? all.map(({ place }) => place) : [])
  const [asking, setAsking] = useState(false)
  if (asking && now !== null) {
    const questions = all
      .filter(({ place }) => picked.includes(place))
      .map(({ place, label, unit = '' }) => ({
        place,
        unit,
        label: label.slice(-200),
        kind: 'number' as const,
      }))
    const first = {
      title: report.title.slice(0, 100),
      report: report.id,
      questions,
      due_ms: proposedDeadline(now, report.due_ms),
    }
    return <AskDialog first={first} origin={fingerprint(report.id + picked.join())} close={close} />
  }
  return (
    <FormDialog
      title={t('reports.hamlets.ask')}
      size="lg"
      error={error}
      disabled={picked.length === 0}
      submitLabel={t('reports.hamlets.next')}
      onClose={close}
      onSubmit={() => setAsking(true)}
    >
      {data === undefined ? (
        error === null && <Reading />
      ) : (
        <p>{t(all.length > 0 ? 'reports.hamlets.pick' : 'reports.hamlets.none', { n: mostQuestions })}</p>
      )}
      {all.map(({ place, label, unit, by_hamlet: byHamlet }) => (
        <Checkbox
          key={place}
          label={unit ? `${label} (${unit})` : label}
          description={t(byHamlet ? 'reports.hamlets.rows' : 'reports.hamlets.sum')}
          checked={picked.includes(place)}
          disabled={picked.length >= mostQuestions && !picked.includes(place)}
          onChange={({ target }) => setPicked(target.checked ? [...picked, place] : picked.filter((p) => p !== place))}
        />
      ))}
    </FormDialog>
  )
}

type OfferProps = { id: string; offer: ReportOffer }

/** The address ?answers=REQUEST opens the confirmation at once. */
export function HamletAnswers({ id, offer, writes }: OfferProps & { writes: boolean }) {
  const { t } = useWords(reportsTexts)
  const opened = new URLSearchParams(useSearch()).has('answers')
  const address = reportsPaths.report(id)
  const n = offer.cells.length
  return (
    <div className={css.onScreen}>
      <Note tone={offer.is_new ? 'wait' : 'plain'}>
        <p className={css.facts}>
          {offer.is_new && <b>{t('reports.hamlets.news', { n })}</b>}
          {opened && n === 0 && <b>{t('reports.hamlets.same')}</b>}
          {offer.requests.map((request) => (
            <span key={request.id}>
              <Link to={hamletQuestionsPaths.request(request.id)}>
                {t('reports.hamlets.asked', { title: request.title })}
              </Link>
            </span>
          ))}
          {writes && n > 0 && (
            <Button variant="default" onClick={() => navigate(`${address}?answers`, { replace: true })}>
              {t('reports.hamlets.look')}
            </Button>
          )}
        </p>
      </Note>
      {opened && writes && n > 0 && (
        <Confirm id={id} offer={offer} close={() => navigate(address, { replace: true })} />
      )}
    </div>
  )
}

function Confirm({ id, offer, close }: OfferProps & { close: () => void }) {
  const { t } = useWords(reportsTexts)
  const api = useApi(reportsCalls)
  const change = useReportChange(id)
  const [ticks, setTicks] = useState<Record<string, boolean>>({})
  const take = offer.cells.filter(({ ref, proposed }) => ticks[ref] ?? proposed).map(({ ref }) => ref)
  return (
    <FormDialog
      title={t('reports.hamlets.title')}
      size="xl"
      mutation={change}
      submitLabel={t(take.length > 0 ? 'reports.hamlets.take' : 'reports.hamlets.keep', { n: take.length })}
      onClose={close}
      onSubmit={() => change.mutate(() => api.fillReport(id, { offer: offer.version, take }), { onSuccess: close })}
    >
      <Table
        allRows
        label={t('reports.hamlets.title')}
        rows={offer.cells}
        rowKey={({ ref }) => ref}
        columns={[
          {
            id: 'name',
            header: t('reports.tie.axis.cell'),
            cell: ({ ref, name }) => (
              <Checkbox
                label={name}
                checked={take.includes(ref)}
                onChange={({ target }) => setTicks({ ...ticks, [ref]: target.checked })}
              />
            ),
          },
          { id: 'now', header: t('reports.hamlets.now'), kind: 'number', cell: ({ now }) => withSeparators(now) },
          {
            id: 'new',
            header: t('reports.hamlets.offered'),
            kind: 'number',
            cell: ({ offered }) => <b>{withSeparators(offered)}</b>,
          },
        ]}
      />
    </FormDialog>
  )
}
