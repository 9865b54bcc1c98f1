// A disaster's page has one box, with the next thing to do. Doubts about a number stand at its cell.
import { Button } from '@mantine/core'
import { useState, type ReactNode } from 'react'
import { useWords } from '../../base/i18n'
import { Note, type Tone } from '../../base/ui/Note'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { MergeDialog, useFiling } from './Filing'
import { cellsOf, useHasProvince } from './queries'
import css from './reports.module.css'
import type { DisasterState, ReportPage } from './calls'
import { reportsTexts } from './texts'

type Props = { page: ReportPage; disaster: DisasterState }

function Step({ tone = 'wait', says, children }: { tone?: Tone; says: string; children?: ReactNode }) {
  const { t } = useWords(reportsTexts)
  return (
    <Note tone={tone}>
      <section className={css.step} aria-label={t('reports.storm.step.title')} aria-live="polite">
        <b>{says}</b>
        {children}
      </section>
    </Note>
  )
}

export function OfficeStep({ page, disaster, onTakeList }: Props & { onTakeList: () => void }) {
  const { t, label } = useWords(reportsTexts)
  const file = useFiling(disaster.id)
  const joined = useHasProvince()
  const wrong = cellsOf(page).find(({ input }) => input?.fault)?.input
  const near = disaster.near?.[0]
  const take = <Button onClick={onTakeList}>{t('reports.storm.step.takeDo')}</Button>
  if (wrong) return <Step tone="bad" says={t('reports.storm.step.correct', { name: wrong.name })} />
  if (disaster.unreported && !page.editing)
    return (
      <Step tone="bad" says={t('relief.unreported')}>
        {take}
      </Step>
    )
  if (near)
    return (
      <Step says={t('reports.storm.step.same', { title: near.title, summary: label(near.summary) })}>
        {(['merge', 'separate'] as const).map((action) => (
          <Button
            key={action}
            variant="default"
            onClick={({ detail }) => detail < 2 && file.mutate({ action, others: [near.id] })}
          >
            {t(`reports.storm.step.${action === 'merge' ? 'yes' : 'no'}`)}
          </Button>
        ))}
        {file.isError && <ProblemNote error={file.error} />}
      </Step>
    )
  if (disaster.list_differs) return <Step says={t('reports.storm.step.take')}>{take}</Step>
  if (page.ranges ?? (!page.editing && page.differences)) return <Step says={t('reports.storm.step.settle')} />
  const button = t(page.editing ? (joined ? 'reports.send' : 'relief.keep') : 'reports.next')
  if (page.merged) return <Step says={t('reports.storm.step.check', { button })} />
  return <Step tone="plain" says={t(`reports.storm.step.${page.editing ? 'send' : 'update'}`, { button })} />
}

export function ServerStep({ page, disaster, writes }: Props & { writes: boolean }) {
  const { t } = useWords(reportsTexts)
  const [merging, setMerging] = useState(false)
  const names = [...new Set(page.differences?.map(({ commune }) => commune))].join(', ')
  if (disaster.near)
    return (
      <Step says={t('reports.storm.step.near', { n: disaster.near.length })}>
        {writes && <Button onClick={() => setMerging(true)}>{t('reports.storm.step.nearDo')}</Button>}
        {merging && <MergeDialog disaster={disaster} close={() => setMerging(false)} />}
      </Step>
    )
  const mixed = disaster.parts
    ?.filter((part) => part.mixed)
    .map(({ name }) => name)
    .join(', ')
  if (mixed) return <Step says={t('reports.storm.step.mixed', { names: mixed })} />
  if (names) return <Step says={t('reports.storm.step.ask', { names })} />
  return page.ranges && <Step says={t('reports.storm.step.unsettled')} />
}

/** A server's sums of the casualties. They are printed too. */
export function TollLine({ disaster: { summary, parts, stale } }: { disaster: DisasterState }) {
  const { t, label } = useWords(reportsTexts)
  return (
    <p data-toll>
      <b>{t('reports.storm.whole', { summary: label(summary) })}</b>{' '}
      {parts?.some(({ told }) => told) && t('reports.storm.centre.table')}{' '}
      {stale && t('reports.storm.centre.stale', { names: stale.join(', ') })}
    </p>
  )
}
