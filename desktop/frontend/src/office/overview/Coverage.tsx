// Which of a province's communes the figures are complete for, each judged by its own rhythm of contact.
import { showMoment } from '../../base/format/time'
import { useWords, type Translate } from '../../base/i18n'
import { Table, type Column } from '../../base/ui/Table'
import type { Gap } from './calls'
import { watchPaths } from '../../server/monitor/paths'
import { overviewTexts } from './texts'

export function gapText({ reason, last_ms: last, unsent }: Gap, t: Translate<typeof overviewTexts>): string {
  return [
    t(`figures.coverage.reason.${reason}`),
    last !== null && t('figures.coverage.lastAt', { at: showMoment(last) }),
    unsent > 0 && t('figures.reach.unsent', { n: unsent }),
  ]
    .filter(Boolean)
    .join('; ')
}

/** The communes whose data are incomplete. */
export function Gaps({ gaps }: { gaps: Gap[] }) {
  const { t } = useWords(overviewTexts)
  const columns: Column<Gap>[] = [
    { id: 'name', header: t('figures.commune'), value: ({ name }) => name, sortable: 'asc' },
    { id: 'reason', header: t('figures.coverage.why'), value: ({ reason }) => t(`figures.coverage.reason.${reason}`) },
    { id: 'last', header: t('figures.coverage.last'), kind: 'moment', value: (gap) => gap.last_ms, sortable: 'asc' },
    {
      id: 'unsent',
      header: t('figures.coverage.unsent'),
      kind: 'number',
      value: ({ reason, unsent }) => (reason === 'never' && unsent === 0 ? t('figures.unknown') : unsent),
      sortValue: ({ unsent }) => unsent,
      sortable: 'desc',
    },
  ]
  return (
    <>
      <p>{t('figures.coverage.how')}</p>
      <Table
        label={t('figures.coverage.title')}
        columns={columns}
        rows={gaps}
        rowKey={({ code }) => code}
        href={({ code }) => watchPaths.office(code)}
        exportable
      />
    </>
  )
}
