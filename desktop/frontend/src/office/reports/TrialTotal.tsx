// Whoever sends a form sees the total of two made-up answers.
import { useWords } from '../../base/i18n'
import css from './reports.module.css'
import { WithoutTotal } from './Withheld'
import type { ReportCell, ReportTying } from './calls'
import { reportsTexts } from './texts'

export function TrialTotal({ total }: { total: ReportTying['total'] }) {
  const { t } = useWords(reportsTexts)
  if (total === undefined) return null
  const drawCell = ({ ref, head, text, rows, cols, words }: ReportCell) => {
    const answers = total.answers[ref]
    const Cell = head === true && text !== '' ? 'th' : 'td'
    return (
      <Cell key={ref} rowSpan={rows} colSpan={cols} data-words={words}>
        <span>
          {answers && <small>{answers.join(t('totals.and'))}</small>}
          {answers ? <b>{text || '–'}</b> : text}
        </span>
      </Cell>
    )
  }
  // Outside tables, only the lines with a number matter here.
  const tables = total.blocks
    .map(({ boxed, rows }) => rows.filter(({ cells }) => boxed || cells.some(({ ref }) => ref in total.answers)))
    .filter((rows) => rows.length > 0)
  return (
    <section className={css.sheets} tabIndex={0} aria-label={t('totals.trial')}>
      <h2>{t('totals.trial')}</h2>
      <small>{t('totals.trialHint')}</small>
      {tables.map((rows, i) => (
        <table key={i}>
          <tbody>
            {rows.map(({ cells }, k) => (
              <tr key={k}>{cells.map(drawCell)}</tr>
            ))}
          </tbody>
        </table>
      ))}
      <WithoutTotal parts={total.without_total} />
    </section>
  )
}
