// The list of reports, at an office and at the province.
import { Button, Modal } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState, type SyntheticEvent } from 'react'
import { useSendOnce } from '../api/idempotency'
import { useApi, useRights } from '../api/queries'
import { useSeat } from '../app/menu'
import { Link, navigate, paths } from '../app/router'
import { DateInput } from '../fields/DateInput'
import { inFull, parseDateTime, showMoment } from '../format/time'
import { useWords } from '../i18n'
import { useNow } from '../node/useNow'
import { CommunePicker } from '../province/CommunePicker'
import dialog from '../ui/dialog.module.css'
import { Heading } from '../ui/Heading'
import { ProblemNote } from '../ui/ProblemNote'
import { Reading } from '../ui/Reading'
import { Facts } from './Facts'
import { OneReport } from './OneReport'
import { useReports } from './queries'
import css from './reports.module.css'
import { RequestPage } from './RequestPage'

export function ReportsPage({ id }: { id: string | undefined }) {
  if (id === undefined) return <List />
  return id === 'new' ? <RequestPage /> : <OneReport id={id} />
}

function List() {
  const { t } = useWords()
  const { may } = useRights()
  const province = useSeat() === 'province'
  const reports = useReports()
  const now = useNow()
  const [disaster, setDisaster] = useState(false)
  return (
    <div className={css.page}>
      <header className={css.top}>
        <Heading document={t('reports.title')}>{t('reports.title')}</Heading>
        {may('write') && (
          <div className={css.actions}>
            <Button variant="default" onClick={() => setDisaster(true)}>
              {t('reports.disaster')}
            </Button>
            {province && <Button onClick={() => navigate(paths.report('new'))}>{t('reports.request')}</Button>}
          </div>
        )}
      </header>
      {reports.isError && <ProblemNote error={reports.error} />}
      {reports.isPending && <Reading />}
      <ul className={css.card} hidden={reports.data === undefined}>
        {reports.data?.length === 0 && <li>{t(province ? 'reports.noneAsked' : 'reports.none')}</li>}
        {reports.data?.map((report) => (
          <li key={report.id}>
            <Link to={paths.report(report.id)}>{report.missing > 0 ? <b>{report.title}</b> : report.title}</Link>
            <Facts report={report} />
          </li>
        ))}
      </ul>
      <Modal
        opened={disaster}
        onClose={() => setDisaster(false)}
        title={t('reports.disaster')}
        closeButtonProps={{ 'aria-label': t('app.close') }}
      >
        {now !== null && <BeginDisaster now={now} province={province} />}
      </Modal>
    </div>
  )
}

function BeginDisaster({ now, province }: { now: number; province: boolean }) {
  const { t } = useWords()
  const api = useApi()
  const once = useSendOnce()
  const [typed, setTyped] = useState(showMoment(now))
  const [communes, setCommunes] = useState<string[]>([])
  const began = parseDateTime(inFull(typed, true, now))
  const begin = useMutation({
    mutationFn: (at: string) => once([at, communes], (key) => api.beginDisaster(at, communes, key)),
    onSuccess: ({ id }) => navigate(paths.report(id)),
  })
  const submit = (event: SyntheticEvent) => {
    event.preventDefault()
    if (began !== null && !begin.isPending) begin.mutate(began)
  }
  return (
    <form onSubmit={submit} className={dialog.fields} noValidate>
      <p>{t('reports.disasterHint')}</p>
      {begin.isError && <ProblemNote error={begin.error} title={t('problem.notSaved')} />}
      <DateInput
        moment
        label={t('reports.began')}
        typed={typed}
        onType={setTyped}
        error={began === null && t('reports.needMoment')}
        data-autofocus
      />
      {province && <CommunePicker value={communes} onChange={setCommunes} />}
      <div className={dialog.buttons}>
        <Button type="submit">{t(province ? 'reports.requestDo' : 'reports.begin')}</Button>
      </div>
    </form>
  )
}
