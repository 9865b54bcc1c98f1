// What is in doubt about one cell of a disaster report, and the buttons that settle it.
import { useWords } from '../../base/i18n'
import { Link } from '../../base/ui/router'
import css from './reports.module.css'
import type { ReportCell, ReportChange, ReportPage } from './calls'
import { reportsPaths } from './paths'
import { reportsTexts } from './texts'

type Props = {
  page: ReportPage
  cell: ReportCell
  /** Left out for somebody who can't change the report. */
  onChange: ((change: ReportChange) => void) | undefined
}

export function CellDoubts({ page, cell: { ref, input, sum }, onChange }: Props) {
  const { t, label } = useWords(reportsTexts)
  const range = sum ? undefined : page.ranges?.find((one) => one.ref === ref)
  // In a total, a difference has the address of its commune's own report. Only the built-in form's are the same.
  const differences = page.communes && !page.report.households ? [] : (page.differences ?? [])
  const sides = differences
    .filter((one) => one.ref === ref && (page.communes ?? (range ? !range.list : one.values.length > 1)))
    .map(({ commune, values }) =>
      page.communes
        ? commune
        : values
            .map(
              ({ value, by }) => `${value || t('reports.differences.empty')} (${by || t('reports.differences.draft')})`,
            )
            .join('; '),
    )
  const lines = [
    input?.fault && label(input.fault),
    range && page.editing && t('reports.storm.unsettled', { range: t('reports.storm.range', range) }),
    ...sides,
    range?.may_be_dead && t('reports.storm.mayBeDead'),
    ...(page.findings ?? [])
      .filter((one) => one.ref === ref)
      .map(({ name, says }) => `${page.communes ? `${name}: ` : ''}${label(says)}.`),
    input && page.fallen?.includes(input.name) && t('reports.last', { value: input.last }),
  ].filter(Boolean)
  const choices: [string, ReportChange][] = []
  if (page.report.households && input?.counted !== undefined && (range ? !range.list : input.counted !== input.value))
    choices.push([t('reports.storm.listed', { value: input.counted }), { reset: ref }])
  for (const value of range && !range.list
    ? [range.low, range.high].filter((end) => !page.report.households || end !== input?.counted)
    : [])
    choices.push([t('reports.storm.settle', { value }), { cells: { [ref]: value } }])
  if (lines.length === 0 && !(onChange && (choices.length > 0 || range))) return null
  return (
    <div className={css.doubts}>
      {lines.map((line, i) => (
        <p key={i}>{line}</p>
      ))}
      {onChange && range?.list && <Link to={reportsPaths.relief(page.report.id)}>{t('reports.storm.toList')}</Link>}
      {onChange &&
        choices.map(([name, change]) => (
          <button
            key={name}
            type="button"
            className={css.link}
            onClick={({ detail }) => detail < 2 && onChange(change)}
          >
            {name}
          </button>
        ))}
    </div>
  )
}
