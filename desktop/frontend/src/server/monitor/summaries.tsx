// The short sections beside the table. Each row is a name and a figure, and opens what is behind the figure.
import { useState } from 'react'
import { useSetting } from '../../base/api/settings'
import type { Office } from '../../base/api/types'
import { showCount } from '../../base/format/number'
import { showSince } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Dialog } from '../../base/ui/Dialog'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { paths } from '../../base/ui/router'
import { useAtCentre } from '../../feature/network/level'
import { backupsCalls } from '../../machine/backups/calls'
import { NewAsk } from '../requests/NewAsk'
import { asksPaths } from '../requests/paths'
import { useWaitingAsks } from '../requests/queries'
import { asksTexts } from '../requests/texts'
import { CatchingUp } from '../roadmap/CatchingUp'
import { roadmapPaths } from '../roadmap/paths'
import { CountryPhases } from '../roadmap/Phases'
import { useProgress } from '../roadmap/queries'
import { listAddress } from './address'
import type { ProvinceOffices } from './calls'
import { Facts, type Fact } from './Facts'
import { UnsentGraph } from './graphs'
import css from './offices.module.css'
import { steps } from './rows'
import { compareVersions } from './search'
import { watchTexts } from './texts'
import type { useNextSteps } from './useOffices'

/** What the communes still have to set up. Once all are done, only missing and old backups are left. */
export function Rollout({ offices, query }: { offices: Office[]; query: ReturnType<typeof useNextSteps> }) {
  const { t } = useWords(watchTexts)
  if (query.isLoading) return null
  const { done = 0, communes = [] } = query.data ?? {}
  const facts: Fact[] = steps.flatMap((tab) => {
    const n = communes.filter(({ step }) => step === tab).length
    const fact = { name: t(`nextSteps.step.${tab}`), value: t('offices.count', { n }), to: listAddress({ tab }) }
    return n === 0 ? [] : [fact]
  })
  // The steps already count the communes that haven't got as far as their first backup.
  const early = new Set(communes.filter(({ step }) => step === 'protect' || step === 'backup').map(({ code }) => code))
  const warned = offices.filter(({ backup_warning: age }) => age !== undefined)
  if (warned.some(({ code, backup_warning: age }) => age === 'old' || !early.has(code)))
    facts.push({
      name: t('daily.communes'),
      value: t('offices.count', { n: warned.length }),
      to: listAddress({ q: t('daily.communesSearch'), view: 'table' }),
    })
  const progress = communes.length > 0 && t('nextSteps.done', { done, all: done + communes.length })
  return (
    <>
      {query.isError && <ProblemNote error={query.error} />}
      <Facts title={t('nextSteps.title')} aside={progress} facts={facts} />
    </>
  )
}

export function ServerFacts({ province: { offices, unsent, now_ms: now } }: { province: ProvinceOffices }) {
  const { t, language } = useWords(watchTexts)
  const atCentre = useAtCentre()
  const backup = useSetting(backupsCalls, 'backups').data?.last
  const [graph, setGraph] = useState(false)
  const facts: Fact[] = []
  if (backup)
    facts.push({ name: t('offices.lastBackup'), value: showSince(backup.made_ms, now), to: paths.setting('backup') })

  const versions = offices.map(({ version }) => version).filter((version) => /^v?\d+\./.test(version))
  const newest = versions.toSorted(compareVersions).at(-1) ?? ''
  const updated = versions.filter((version) => compareVersions(version, newest) === 0).length
  if (!atCentre && updated < versions.length)
    facts.push({
      name: t('offices.newest', { version: newest }),
      value: t('offices.some', { n: updated, all: offices.length }),
      to: roadmapPaths.release,
    })

  if (!atCentre && unsent.some((n) => n > 0)) {
    const value = showCount(unsent.at(-1) ?? 0, language)
    facts.push({ name: t('offices.unsentTitle'), value, open: () => setGraph(true) })
  }
  return (
    <>
      <Facts title={t('offices.server')} facts={facts} />
      <Dialog opened={graph} title={t('offices.unsentTitle')} onClose={() => setGraph(false)}>
        <UnsentGraph days={unsent} now={now} />
      </Dialog>
    </>
  )
}

export function Questions() {
  const { t, language } = useWords(asksTexts)
  const { asks } = useWaitingAsks()
  const facts = [{ name: t('asks.awaited'), value: showCount(asks.length, language), to: asksPaths.asks }]
  return <Facts title={t('asks.title')} aside={<NewAsk communes={[]} variant="subtle" />} facts={facts} />
}

/** How far the country's communes are, at the centre. */
export function CountryProgress() {
  const { t } = useWords(watchTexts)
  const total = useProgress(true).data?.total
  const silent = total === undefined ? 0 : total.region_iii.silent + total.others.silent
  return (
    <div className={css.above} data-country>
      <CountryPhases linked />
      {silent > 0 && <p className={css.soft}>{t('offices.silentAtCentre', { n: silent })}</p>}
      <CatchingUp />
    </div>
  )
}
