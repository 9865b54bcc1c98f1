// How a total is added up: the marks in its cells, what it lacks and why, and the switches of its sums.
import { Button, Checkbox } from '@mantine/core'
import { useState } from 'react'
import { useApi } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { Dialog } from '../../base/ui/Dialog'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { cellsOf, useReportChange } from './queries'
import css from './reports.module.css'
import { Withheld, WithoutTotal } from './Withheld'
import { type ReportPage, reportsCalls } from './calls'
import { reportsTexts } from './texts'

/** A line for each mark that the total's cells have, and for the sums that are switched off. */
export function TotalLegend({ page }: { page: ReportPage }) {
  const { t } = useWords(reportsTexts)
  const texts = cellsOf(page).map(({ text }) => text)
  const off = (page.sums ?? []).filter((sum) => sum.off).map(({ name }) => name)
  return [
    texts.some((text) => text.startsWith('≥ ')) && t('reports.atLeast'),
    texts.some((text) => text.endsWith(' (chưa đủ)')) && t('totals.incomplete'),
    texts.some((text) => text.endsWith(' (in sẵn)')) && t('totals.printed'),
    off.length > 0 && t('totals.off', { names: off.join('; ') }),
  ].map(
    (line) =>
      line && (
        <p key={line} className={css.facts}>
          {line}
        </p>
      ),
  )
}

export function HowAdded({ id, page, writes }: { id: string; page: ReportPage; writes: boolean }) {
  const { t } = useWords(reportsTexts)
  const api = useApi(reportsCalls)
  const change = useReportChange(id)
  const [opened, setOpened] = useState(false)
  const sums = page.sums ?? []
  if (sums.length === 0 && !page.without_total && !page.withheld) return null
  return (
    <>
      <Button variant="subtle" size="compact-sm" onClick={() => setOpened(true)}>
        {t('totals.method')}
      </Button>
      <Dialog size="lg" opened={opened} onClose={() => setOpened(false)} title={t('totals.method')}>
        {change.isError && <ProblemNote error={change.error} title={t('problem.notSaved')} />}
        {sums.length > 0 && <p>{t(writes ? 'totals.switchesHint' : 'totals.switches')}</p>}
        {sums.map(({ line, axis, name, off }) => (
          <Checkbox
            key={line}
            label={`${t(`reports.tie.axis.${axis}`)}: ${name}`}
            checked={!off}
            disabled={!writes}
            onChange={() => change.mutate(() => api.switchReportSum(id, line, !off))}
          />
        ))}
        <WithoutTotal parts={page.without_total} />
        <Withheld parts={page.withheld} />
      </Dialog>
    </>
  )
}
