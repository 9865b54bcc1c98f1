// The page behind the demo's one link. It shows the running machines, and signs the visitor in at a role or a stop.
import { Button } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useEffect } from 'react'
import { useLocationProperty } from 'wouter/use-browser-location'
import { useWrite } from '../../base/api/queries'
import { currentLanguage, useWords } from '../../base/i18n'
import { LanguageSwitch } from '../../base/ui/LanguageSwitch'
import { Card, Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { Table, type Column } from '../../base/ui/Table'
import { askTour, type Demo, type Request, type Role } from './calls'
import { Machines } from './Machines'
import { machineOf, steps, stops, stopsOf, type Step, type Stop } from './stops'
import { tourTexts } from './texts'
import css from './tour.module.css'
import { noteStop, openPhone, seenStops, withLanguage } from './visit'

/** The stages of the start, in the order of node/app/demo/tour.go. */
const stages = ['past', 'today', 'country', 'joining'] as const

type Destination = Pick<Stop, 'role'> & Partial<Stop>

const phone: Destination = { role: 'phone' }

/** A stop sets the links as it needs them. A role leaves them as the visitor has set them. */
async function addressOf(key: string, { id, role, offline = false, path }: Destination) {
  const demo = await askTour(key, { role, offline: id === undefined ? undefined : offline })
  if (role === 'phone') return demo.page ?? ''
  // Nobody has told the citizen a code, so she arrives as if by her slip's QR code.
  if (demo.code === undefined) return `${demo.page}?lang=${currentLanguage()}&m=${demo.lookup_code}`
  if (id !== undefined) noteStop(id)
  const address = new URL(path?.(demo) ?? '/', demo.page)
  address.hash = withLanguage({ code: demo.code, tour: `${location.origin}/tour#key=${key}`, stop: id ?? '' })
  return address.href
}

export function TourPage() {
  const { t } = useWords(tourTexts)
  const fragment = new URLSearchParams(useLocationProperty(() => location.hash).slice(1))
  const key = fragment.get('key') ?? ''
  const next = fragment.get('next')
  const passing = next === 'phone' ? phone : stops.find(({ id }) => id === next)
  const { mutate: go, error } = useMutation({
    mutationFn: (to: Destination) => addressOf(key, to),
    onSuccess: (address) => (passing === undefined ? location.assign(address) : location.replace(address)),
  })
  const isShown = passing === undefined || error !== null
  const demo = useQuery({
    queryKey: ['tour', key],
    queryFn: () => askTour(key),
    enabled: isShown,
    refetchInterval: 1000,
  })
  const link = useWrite(['tour'], (request: Request) => askTour(key, request))
  useEffect(() => {
    if (passing !== undefined) go(passing)
  }, [passing, go])
  if (!isShown) return <Reading />
  const problem = error ?? link.error
  const enter = (role: Role) => go({ role })
  return (
    <main className={css.page}>
      <Page title={t('tour.title')} caption={t('tour.lead')} actions={<LanguageSwitch />} query={demo}>
        {({ machines = {}, stage, passphrase }) => (
          <>
            {problem !== null && <ProblemNote error={problem} />}
            <Machines
              machines={machines}
              enter={enter}
              openPhone={() => openPhone(`${location.origin}/tour#key=${key}`)}
              setLink={(name, cut) => link.mutate({ link: name, cut })}
            />
            <Progress stage={stage} />
            <Steps machines={machines} go={go} />
            <small>{t('tour.passphrase', { passphrase })}</small>
          </>
        )}
      </Page>
    </main>
  )
}

function Progress({ stage }: { stage: number }) {
  const { t } = useWords(tourTexts)
  const name = stages[stage]
  if (name === undefined) return null
  return (
    <label className={css.progress}>
      <progress value={stage + 0.5} max={stages.length} />
      {t(`tour.stages.${name}`)}
    </label>
  )
}

function Steps({ machines, go }: { machines: NonNullable<Demo['machines']>; go: (to: Destination) => void }) {
  const { t } = useWords(tourTexts)
  const seen = seenStops()
  const isDone = (step: Step) => stopsOf(step).every(({ id }) => seen.includes(id))
  const isOpen = ({ role }: Destination) => machineOf[role] in machines
  const current = steps.find((step) => !isDone(step))
  const columns: Column<Step>[] = [
    {
      id: 'step',
      header: t('tour.step'),
      width: '36%',
      cell: (step, index) => (
        <b className={css.step} data-done={isDone(step)}>
          <span aria-hidden>{isDone(step) ? '✓' : index + 1}</span> {t(`tour.steps.${step}.name`)}
        </b>
      ),
    },
    { id: 'shows', header: t('tour.shows'), only: 'wide', value: (step) => t(`tour.steps.${step}.shows`) },
    {
      id: 'start',
      header: t('tour.start'),
      kind: 'actions',
      cell: (step) => {
        const [first] = stopsOf(step)
        return (
          <Button variant="default" disabled={!stopsOf(step).every(isOpen)} onClick={first && (() => go(first))}>
            {t(isDone(step) ? 'tour.again' : 'tour.start')}
          </Button>
        )
      },
    },
  ]
  const citizen = { role: 'citizen' } as const
  const asCitizen = (
    <Button variant="subtle" data-role="citizen" disabled={!isOpen(citizen)} onClick={() => go(citizen)}>
      {t('tour.asCitizen')}
    </Button>
  )
  return (
    <Card title={t('tour.take')} aside={asCitizen} flush>
      <Table
        label={t('tour.name')}
        hideHeader
        columns={columns}
        rows={steps}
        rowKey={(step) => step}
        rowProps={(step) => ({ 'data-stop': stopsOf(step)[0]?.id, tone: step === current ? 'current' : undefined })}
      />
    </Card>
  )
}
