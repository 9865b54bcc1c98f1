// All tables, rows and columns of a template, with what each counts and whether the clerk has confirmed that.
import { useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { Table, type Column } from '../../base/ui/Table'
import { useAtCentre } from '../../feature/network/level'
import type { ReportLine } from './calls'
import { withSeparators } from './queries'
import { reportsTexts } from './texts'

type Props = { lines: ReportLine[]; current: string | undefined; onOpen: (key: string) => void }

export function LineList({ lines, current, onOpen }: Props) {
  const { t, label } = useWords(reportsTexts)
  const atCentre = useAtCentre()
  const counts = ({ tie, waits, counts: words }: ReportLine) => {
    if (tie.hand === true || (!waits && tie.confirmed !== true)) return t('reports.tie.hand')
    return words ? label(words) : t('reports.tie.combined')
  }
  const columns: Column<ReportLine>[] = [
    {
      id: 'name',
      header: t('reports.tie.line'),
      value: ({ name }) => name,
      detail: ({ axis }) => t(`reports.tie.axis.${axis}`),
    },
    { id: 'counts', header: t('reports.tie.origin'), value: counts },
    {
      id: 'trial',
      header: t('reports.tie.trial'),
      kind: 'number',
      value: ({ trial }) => trial && withSeparators(trial),
    },
    {
      id: 'type',
      header: t('reports.tie.type'),
      value: ({ types }) => types.map((type) => t(`reports.type.${type}`)).join(', ') || t('reports.type.fixed'),
    },
    {
      id: 'state',
      header: t('reports.tie.state'),
      kind: 'badge',
      cell: ({ tie, waits }) =>
        (waits || tie.confirmed) && (
          <Chip tone={waits ? 'wait' : 'ok'}>{t(waits ? 'reports.tie.waits' : 'reports.tie.confirmed')}</Chip>
        ),
    },
  ]
  return (
    <Table
      label={t('reports.tie.title')}
      columns={columns.filter(({ id }) => !atCentre || id !== 'trial')}
      rows={lines}
      rowKey={({ tie }) => tie.line}
      rowProps={({ tie }) => ({ tone: tie.line === current ? 'current' : undefined })}
      onOpen={({ tie }) => onOpen(tie.line)}
    />
  )
}
