// What can be done with a list's selected rows, and afterwards what was done. It stays in sight below the rows.
import { Button, Menu } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useRef, useState, type ReactNode } from 'react'
import { useApi, useReadOnly } from '../../../base/api/queries'
import type { Collection, Search } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { FormDialog } from '../../../base/ui/Form'
import { Icon } from '../../../base/ui/icons'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { useShortcuts } from '../../../base/ui/shortcuts'
import { useListMemory } from '../../../feature/list/memory'
import css from './batch.module.css'
import { Plan, Result } from './Outcomes'
import { accepted, useAssignees, useBatch, type BatchResult } from './useBatch'
import { maxBatch, type Assignee, type BatchRequest } from './calls'
import { batchTexts } from './texts'

type Props = {
  collection: Collection
  selected: string[]
  select: (ids: string[]) => void
  /** What the list shows, and how many rows that is on all its pages. */
  search: Search
  total: number
  /** The menu that prints and exports the selection. */
  children: ReactNode
}

export function SelectionBar(props: Props) {
  const { collection, selected, select } = props
  const { results, keepResult } = useListMemory()
  const result = results[collection.id] ?? null
  const keep = (next: BatchResult | null) => keepResult(collection.id, next)
  const finish = (done: BatchResult) => {
    keep(done)
    select([])
  }
  if (selected.length === 0 && result === null) return null
  return (
    <div className={css.bar}>
      {selected.length > 0 ? (
        <Actions {...props} onDone={finish} />
      ) : (
        result !== null && <Result result={result} onChange={keep} onClose={() => keep(null)} />
      )}
    </div>
  )
}

type Done = { onDone: (result: BatchResult) => void }

function Actions({ collection, selected, select, search, total, children, onDone }: Props & Done) {
  const { t, label } = useWords(batchTexts)
  const api = useApi()
  const mayWrite = !useReadOnly(collection)
  const assigns = mayWrite && collection.assignable === true
  const assignees = useAssignees(assigns)
  const [chosen, setChosen] = useState<{ title: string; to?: Assignee } | null>(null)
  const { cursor: _cursor, tasks: _tasks, progress: _progress, ...firstPage } = search
  const selectAll = useMutation({
    mutationFn: () => api.search(collection.id, { ...firstPage, limit: maxBatch }),
    onSuccess: ({ items }) => select([...new Set([...selected, ...items.map(({ id }) => id)])].slice(0, maxBatch)),
  })
  const bar = useRef<HTMLElement>(null)
  useShortcuts({ g: () => bar.current?.querySelector('button')?.focus() })
  const most = Math.min(total, maxBatch)
  const submit = mayWrite && collection.submit !== undefined ? label(collection.submit) : null
  const error = selectAll.error ?? assignees.error
  return (
    <section ref={bar} className={css.line} aria-label={t('batch.selection')}>
      <strong role="status">{t('batch.selected', { n: selected.length })}</strong>
      {assigns && (
        <Menu position="top-start">
          <Menu.Target>
            <Button rightSection={<Icon name="down" size={12} />} aria-keyshortcuts="g">
              {t('batch.assign')}
            </Button>
          </Menu.Target>
          <Menu.Dropdown className={css.officers}>
            {assignees.data?.officers.map((to) => (
              <Menu.Item key={to.id} onClick={() => setChosen({ title: t('batch.assignTo', { to: to.name }), to })}>
                {to.name}
              </Menu.Item>
            ))}
          </Menu.Dropdown>
        </Menu>
      )}
      {submit !== null && (
        <Button variant="default" onClick={() => setChosen({ title: submit })}>
          {submit}
        </Button>
      )}
      {children}
      <Button variant="subtle" onClick={() => select([])}>
        {t('batch.clear')}
      </Button>
      {selected.length < most && (
        <Button variant="subtle" onClick={() => selectAll.mutate()}>
          {t(total > maxBatch ? 'batch.selectFirst' : 'batch.selectAll', { n: most })}
        </Button>
      )}
      {selected.length >= maxBatch && <span>{t('batch.limit', { n: maxBatch })}</span>}
      {error !== null && <ProblemNote error={error} />}
      {chosen !== null && (
        <BatchDialog
          {...chosen}
          rows={selected.map((id) => ({ collection: collection.id, id }))}
          onDone={onDone}
          onClose={() => setChosen(null)}
        />
      )}
    </section>
  )
}

type DialogProps = Done & { title: string; to?: Assignee; rows: BatchRequest['rows']; onClose: () => void }

function BatchDialog({ title, to, rows, onDone, onClose }: DialogProps) {
  const { t } = useWords(batchTexts)
  const request: BatchRequest = to === undefined ? { action: 'submit', rows } : { action: 'assign', to: to.id, rows }
  const { planned, error, run } = useBatch(request, to?.name, onDone)
  const n = accepted(planned ?? []).length
  return (
    <FormDialog
      title={title}
      size="lg"
      onClose={onClose}
      onSubmit={() => run.mutate()}
      busy={run.isPending || (planned === undefined && error === null)}
      error={error}
      disabled={n === 0 && (planned !== undefined || error !== null)}
      submitLabel={planned === undefined ? title : t(to === undefined ? 'batch.doSubmit' : 'batch.doAssign', { n })}
      submitProps={{ 'data-autofocus': true }}
    >
      {(planned !== undefined || error === null) && <Plan rows={planned} to={to?.name} />}
    </FormDialog>
  )
}
