// The cells to which officers gave different values without knowing of each other.
import { useSeat } from '../../base/api/seat'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { againOf } from './queries'
import css from './reports.module.css'
import type { ReportPage } from './calls'
import { reportsTexts } from './texts'

export function Differences({ page: { differences, editing, report } }: { page: ReportPage }) {
  const { t } = useWords(reportsTexts)
  const province = useSeat() === 'province'
  if (!differences) return null
  const show = (value: string) => value || t('reports.differences.empty')
  const title = t('reports.differences.title', { n: differences.length })
  const advice = province ? 'atProvince' : editing ? 'inDraft' : 'atOffice'
  return (
    <Note tone="wait" title={title}>
      <ul className={css.differences} tabIndex={0} aria-label={title}>
        {differences.map(({ commune, ref, name, shown, values }) => (
          <li key={commune + ref}>
            {province ? `${commune}, ${name}: ` : `${name}: `}
            {values.map(({ value, by }) => `${show(value)} (${by || t('reports.differences.draft')})`).join('; ')}.{' '}
            <b>{t(`reports.differences.${editing ? 'willSend' : 'shown'}`, { value: show(shown) })}</b>
          </li>
        ))}
      </ul>
      <p>{t(`reports.differences.${advice}`, { button: t(againOf(report)) })}</p>
    </Note>
  )
}
