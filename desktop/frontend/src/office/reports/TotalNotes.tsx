// What stands beside a total: what it lacks and why, and the switches of its sums.
import { Checkbox } from '@mantine/core'
import { useApi } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { cellsOf, useReportChange } from './queries'
import css from './reports.module.css'
import { WithoutTotal } from './Withheld'
import { type ReportPage, reportsCalls } from './calls'
import { reportsTexts } from './texts'

const namesOf = (items: { name: string }[]) => items.map(({ name }) => name).join('; ')

type Props = { id: string; page: ReportPage; writes: boolean }

export function TotalNotes({ id, page, writes }: Props) {
  const { t } = useWords(reportsTexts)
  const api = useApi(reportsCalls)
  const change = useReportChange(id)
  const sums = page.sums ?? []
  const switchedOff = sums.filter(({ off }) => off)
  const outdated = (page.communes ?? []).filter((province) => province.outdated)
  return (
    <>
      {outdated.length > 0 && (
        <Note tone="wait" title={t('totals.outdated')}>
          {t('totals.outdatedIn', { names: namesOf(outdated) })}
        </Note>
      )}
      {cellsOf(page).some(({ text }) => text.endsWith(' (chưa đủ)')) && (
        <Note tone="plain">{t('totals.incomplete')}</Note>
      )}
      {cellsOf(page).some(({ text }) => text.endsWith(' (in sẵn)')) && <Note tone="plain">{t('totals.printed')}</Note>}
      {writes && sums.length > 0 && (
        <details className={css.form}>
          <summary>{t('totals.switches')}</summary>
          <small>{t('totals.switchesHint')}</small>
          {change.isError && <ProblemNote error={change.error} title={t('problem.notSaved')} />}
          {sums.map(({ line, axis, name, off }) => (
            <Checkbox
              key={line}
              mt="xs"
              label={`${t(`reports.tie.axis.${axis}`)}: ${name}`}
              checked={!off}
              onChange={() => change.mutate(() => api.switchReportSum(id, line, !off))}
            />
          ))}
        </details>
      )}
      {switchedOff.length > 0 && <Note tone="plain">{t('totals.off', { names: namesOf(switchedOff) })}</Note>}
      <WithoutTotal parts={page.without_total} />
    </>
  )
}
