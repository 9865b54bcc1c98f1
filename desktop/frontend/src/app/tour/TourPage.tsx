// The page behind the demo's one link. It chooses a role or a stop of the tour, and signs the visitor in there.
import { Button } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useEffect } from 'react'
import { useLocationProperty } from 'wouter/use-browser-location'
import { problemFrom } from '../../base/api/problem'
import { currentLanguage, useWords } from '../../base/i18n'
import { LanguageSwitch } from '../../base/ui/LanguageSwitch'
import { Card, Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { Instruction } from './Instruction'
import { roles, steps, stops, type Demo, type Destination, type Stop } from './stops'
import css from './tour.module.css'
import { withLanguage } from './visit'
import { tourTexts } from './texts'

type Answer = Demo & { page: string; code?: string }

/** The tour's server is no node, so its one route isn't in the generated client. */
async function ask(body: object): Promise<Answer> {
  const headers = { 'Content-Type': 'application/json', 'Accept-Language': currentLanguage() }
  const response = await fetch('/api/v0/tour', { method: 'POST', headers, body: JSON.stringify(body) })
  if (!response.ok) throw problemFrom(response.status, await response.json())
  return (await response.json()) as Answer
}

async function addressOf(key: string, { id = '', role, offline, path }: Destination & { id?: string }) {
  const { page, code, ...demo } = await ask({ key, role, offline })
  // Outside the tour nobody has told the citizen a code, so she arrives as if by her slip's QR code.
  if (code === undefined) return `${page}?lang=${currentLanguage()}&m=${id === '' ? demo.lookup_code : ''}`
  const address = new URL(path?.(demo) ?? '/', page)
  address.hash = withLanguage({ code, tour: `${location.origin}/tour#key=${key}`, stop: id })
  return address.href
}

export function TourPage() {
  const { t } = useWords(tourTexts)
  const fragment = new URLSearchParams(useLocationProperty(() => location.hash).slice(1))
  const key = fragment.get('key') ?? ''
  const next = stops.find(({ id }) => id === fragment.get('next'))
  // The citizens' page has no room for an instruction, so the visitor reads that one here.
  const passing = next?.role === 'citizen' ? undefined : next
  const demo = useQuery({ queryKey: ['tour', key], queryFn: () => ask({ key }) })
  const { mutate: go, error } = useMutation({
    networkMode: 'always',
    mutationFn: (to: Destination) => addressOf(key, to),
    onSuccess: (address) => (passing === undefined ? location.assign(address) : location.replace(address)),
  })
  useEffect(() => {
    if (passing !== undefined) go(passing)
  }, [passing, go])
  if (passing !== undefined && error === null) return <Reading />
  return (
    <main className={css.page}>
      <Page title={t('tour.title')} lead={t('tour.lead')} actions={<LanguageSwitch />} query={demo}>
        {({ lookup_code, passphrase }) => (
          <>
            {error !== null && <ProblemNote error={error} />}
            <Card title={t('tour.chooseRole')}>
              <div className={css.roles}>
                {roles.map((role) => (
                  <button key={role} type="button" data-role={role} onClick={() => go({ role })}>
                    <b>{t(`tour.roles.${role}.name`)}</b> {t(`tour.roles.${role}.does`)}
                  </button>
                ))}
              </div>
            </Card>
            <Steps code={lookup_code} next={next} go={go} />
            <p>{t('tour.passphrase', { passphrase })}</p>
          </>
        )}
      </Page>
    </main>
  )
}

function Steps({ code, next, go }: { code: string; next: Stop | undefined; go: (to: Stop) => void }) {
  const { t } = useWords(tourTexts)
  const row = (stop: Stop) => (
    <div key={stop.id} className={css.stop} data-stop={stop.id} aria-current={stop === next ? 'step' : undefined}>
      <Instruction stop={stop} code={code} />
      <Button
        variant={stop === (next ?? stops[0]) ? 'filled' : 'default'}
        autoFocus={stop === next}
        onClick={() => go(stop)}
      >
        {t(`tour.stops.${stop.id}.go`)}
      </Button>
    </div>
  )
  return (
    <Card title={t('tour.take')}>
      <ol className={css.steps}>
        {steps.map((step) => (
          <li key={step}>
            <b>{t(`tour.steps.${step}`)}</b>
            {stops.filter((stop) => stop.step === step).map(row)}
          </li>
        ))}
      </ol>
    </Card>
  )
}
