// A table's column of checkboxes, with Shift for a range, and its keys.
import { useRef } from 'react'
import type { Rec } from '../../base/api/types'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { useShortcuts } from '../../base/ui/shortcuts'
import type { Column } from '../../base/ui/Table'
import { maxBatch } from '../../office/registers/batch/calls'
import { listTexts } from './texts'

export type Selection = { selected: string[]; select: (ids: string[]) => void }

/** The selection may also hold rows of the list's other pages. */
export function useSelection<Row extends Pick<Rec, 'id' | 'title' | 'task' | 'secret'>>(
  records: Row[],
  { selected, select }: Selection,
  limit = maxBatch,
): Column<Row> {
  const { t } = useWords(listTexts)
  const ids = records.map(({ id }) => id)
  const anchor = useRef('')
  const mark = (some: string[], on: boolean) =>
    select(on ? [...new Set([...selected, ...some])].slice(0, limit) : selected.filter((id) => !some.includes(id)))
  const toggle = (id: string, range: boolean) => {
    const at = ids.indexOf(id)
    if (at === -1) return
    const from = range && ids.includes(anchor.current) ? ids.indexOf(anchor.current) : at
    mark(ids.slice(Math.min(from, at), Math.max(from, at) + 1), !selected.includes(id))
    anchor.current = id
  }
  const onPage = ids.filter((id) => selected.includes(id)).length
  const togglePage = () => mark(ids, onPage < ids.length && (onPage === 0 || selected.length < limit))
  const focused = () => document.activeElement?.closest('tr')?.querySelector<HTMLElement>('[data-row]')?.dataset.row
  useShortcuts({ x: () => toggle(focused() ?? '', false), X: () => toggle(focused() ?? '', true), a: togglePage })
  return {
    id: '_select',
    header: '',
    kind: 'select',
    width: 'fit',
    heading: (
      <label>
        <input
          type="checkbox"
          data-select
          aria-label={t('batch.selectPage')}
          aria-keyshortcuts="a"
          checked={onPage === ids.length}
          ref={(box) => {
            if (box !== null) box.indeterminate = onPage > 0 && onPage < ids.length
          }}
          onChange={togglePage}
        />
      </label>
    ),
    cell: ({ id, title, task, secret }) => (
      <label>
        <input
          type="checkbox"
          data-select
          aria-label={t('batch.select', {
            name: secret === true ? task?.code : dotted(task?.subject ?? task?.who, title),
          })}
          checked={selected.includes(id)}
          onChange={({ nativeEvent }) => toggle(id, nativeEvent instanceof MouseEvent && nativeEvent.shiftKey)}
        />
      </label>
    ),
  }
}
