import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { scoresCalls, type ScoreSheet } from './calls'
import { isYear, periodName, usePoints } from './periods'
import css from './scores.module.css'
import { scoresTexts } from './texts'

type Props = { period: string; sheet: ScoreSheet; assessment: ScoreSheet['own']; valid: boolean }

/** Whose sheet this is, and the total that the form's points give. The node works it out. */
export function PreviewedTotal({ period, sheet, assessment: { general = [], met = [], paper = [] }, valid }: Props) {
  const { t } = useWords(scoresTexts)
  const api = useApi(scoresCalls)
  const points = usePoints()
  const { data, error } = useQuery({
    queryKey: ['score preview', period, sheet.officer, sheet.version, general, met, paper],
    queryFn: () => api.previewScore(period, sheet.officer, { general, met, paper }),
    enabled: valid,
  })
  const total = data?.total === null ? t('scores.none') : `${data === undefined ? '…' : points(data.total)} / 100`
  return (
    <div role="status">
      <p>{[sheet.name, periodName(period, t), t(isYear(period) ? 'scores.mean' : 'scores.total')].join(' · ')}</p>
      <strong className={css.total}>{total}</strong>
      {!isYear(period) && data?.total === null && <p>{t('scores.whyNone')}</p>}
      {error !== null && <ProblemNote error={error} />}
    </div>
  )
}
