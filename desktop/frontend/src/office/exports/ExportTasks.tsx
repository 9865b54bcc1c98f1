import type { Task } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { ExportTable } from './Export'
import type { Gathered } from './gather'
import { todayTexts } from '../dossiers/reception/today/texts'
import { exportsTexts } from './texts'

const headings = [
  'sheets.code',
  'today.table.who',
  'sheets.phone',
  'today.table.what',
  'sheets.status',
  'remind.who',
  'today.table.due',
  'sheets.remark',
] as const

type Tasks = Gathered<Omit<Task, 'next' | 'back'> & { remark?: string }>

type Props = { title: string; read: () => Tasks | Promise<Tasks>; quiet?: boolean }

/** For rows of work that come from several registers. */
export function ExportTasks({ title, read, quiet = false }: Props) {
  const { t, label } = useWords(exportsTexts, todayTexts)
  const table = (items: Tasks['items']) => ({
    columns: headings.map((key) => ({ heading: t(key), moment: key === 'today.table.due' })),
    rows: items.map(({ code, who, subject = who, phone, about, status, holder, department, due_ms, due, remark }) => [
      code,
      subject === who ? who : `${subject} (${t('naming.applicant', { name: who })})`,
      phone,
      about,
      status && label(status),
      holder ?? department ?? null,
      due_ms ?? null,
      remark ?? (due && label(due)),
    ]),
  })
  return <ExportTable {...{ title, read, table, quiet }} hasRestricted />
}
