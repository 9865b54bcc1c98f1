// Who is silent for a reason, late, or expected now: nothing to do yet, so one line for each reason.
import type { Office } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { Card } from '../../base/ui/Page'
import { Table, type Column } from '../../base/ui/Table'
import { needsHand } from './search'
import { namesText, silenceText } from './words'
import type { ProvinceOffices } from './calls'
import { watchTexts } from './texts'

type Line = { key: string; chip: string; why: string; sure?: string; all: Office[]; find: string }

/** Searches for the offices of a line. */
type Show = (line: string) => void

export function Quiet({ province, show }: { province: ProvinceOffices; show: Show }) {
  const { t } = useWords(watchTexts)
  const { offices, silences } = province
  const byCode = new Map(offices.map((office) => [office.code, office]))
  const explained = silences.map((silence) => ({
    ...silenceText(silence, province, t),
    key: `${silence.cause}/${silence.name}`,
    all: silence.communes.flatMap((code) => byCode.get(code) ?? []),
    find: silence.communes.join(' '),
  }))
  const awaited = (['late', 'due'] as const).map((state) => ({
    key: state,
    chip: t(`offices.chip.${state}`),
    why: t(`offices.why.${state}`),
    all: offices.filter((office) => office.state === state && !needsHand(office)),
    find: t(`offices.word.${state}`),
  }))
  return (
    <>
      <Lines title={t('watch.explained')} lines={explained} show={show} />
      <Lines title={t('offices.quiet')} lines={awaited.filter(({ all }) => all.length > 0)} show={show} />
    </>
  )
}

function Lines({ title, lines, show }: { title: string; lines: Line[]; show: Show }) {
  const { t } = useWords(watchTexts)
  if (lines.length === 0) return null
  const unsent = ({ all }: Line) => all.reduce((sum, office) => sum + office.unsent, 0)
  const columns: Column<Line>[] = [
    {
      id: 'cause',
      header: t('offices.column.reason'),
      kind: 'badge',
      width: 'fit',
      cell: ({ chip }) => <Chip tone="wait">{chip}</Chip>,
    },
    {
      id: 'names',
      header: t('offices.column.name'),
      primary: true,
      value: ({ all }) => namesText(all, t),
      detail: ({ why }) => why,
    },
    {
      id: 'sure',
      header: t('offices.column.state'),
      kind: 'number',
      value: ({ sure }) => sure,
      detail: (line) => unsent(line) > 0 && t('offices.waits', { n: unsent(line) }),
    },
  ]
  return (
    <Card flush title={title} aside={t('offices.count', { n: lines.flatMap(({ all }) => all).length })}>
      <Table
        hideHeader
        label={title}
        columns={columns}
        rows={lines}
        rowKey={({ key }) => key}
        onOpen={({ find }) => show(find)}
      />
    </Card>
  )
}
