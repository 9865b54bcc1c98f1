import type { Task } from '../api/types'
import { useWords } from '../i18n'
import { ExportTable } from './Export'

const headings = ['sheets.code', 'today.table.who', 'sheets.phone', 'today.table.what', 'sheets.status', 'today.table.due'] as const

/** For rows of work that come from several registers. Where only one page of them is shown, `all` fetches the whole list. */
export function ExportTasks({ title, tasks, all }: { title: string; tasks: Task[]; all?: () => Promise<Task[]> }) {
  const { t, label } = useWords()
  const table = async () => ({
    columns: headings.map((key) => ({ heading: t(key) })),
    rows: (all ? await all() : tasks).map(({ code, who, phone, about, status, due }) => [code, who, phone, about, status && label(status), due && label(due)]),
  })
  return tasks.length > 0 && <ExportTable title={title} table={table} name={all && t('figures.allRows')} />
}
