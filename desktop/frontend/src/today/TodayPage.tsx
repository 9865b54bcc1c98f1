// An officer's first page: what do I do next? One bar, one sentence, figures that open their lists, and the most urgent first.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { useDelays } from '../ai/Delay'
import { useSuggests } from '../ai/switches'
import { useApi, useNode, useToday } from '../api/queries'
import type { Heap, Schema, Today } from '../api/types'
import { Link, navigate, paths } from '../app/router'
import { useShortcuts } from '../app/shortcuts'
import { Standing } from '../app/Standing'
import { FindBar } from '../find/FindBar'
import { showCount } from '../format/number'
import { useWords } from '../i18n'
import { useListMemory } from '../list/memory'
import { Switch, WhoseSwitch } from '../list/ViewBar'
import { receives } from '../reception/state'
import { PortalButtons } from '../portal/PortalButtons'
import { ExportTasks } from '../sheets/ExportTasks'
import { maxRows } from '../sheets/gather'
import { SendReady } from '../submit/SendReady'
import { Heading } from '../ui/Heading'
import { ProblemNote } from '../ui/ProblemNote'
import { Reading } from '../ui/Reading'
import { RemindersCard } from './Reminders'
import { Tasks } from './Tasks'
import css from './today.module.css'

/** How many rows are read at first, and at each “show more”. */
const sizes = [30, 100, 200] as const

/** Lists in which what has lain longest is first, whenever it is due. */
const byAge: (Heap | null)[] = ['papers', 'ready', 'official']

export function TodayPage({ schema, heap }: { schema: Schema; heap: Heap | null }) {
  const { t } = useWords()
  const node = useNode().data
  const [more, setMore] = useState(0)
  const { whose, setWhose, byRisk: wanted, setByRisk } = useListMemory()
  const mayBeLate = useSuggests('late') && [null, 'today', 'mine'].includes(heap)
  const byRisk = wanted && mayBeLate
  const today = useToday(heap, sizes[more] ?? 200, whose, byRisk)
  const delays = useDelays(today.data?.tasks ?? [])
  const api = useApi()
  const readAll = () =>
    api
      .today(heap, maxRows, whose, undefined, byRisk)
      .then(({ tasks, total }) => ({ items: tasks, cut: tasks.length < total }))
  const title = heap === null ? t(byRisk ? 'ai.late.title' : 'today.first') : t(`today.heap.${heap}`)
  const data = today.data
  const tools = (
    <>
      <WhoseSwitch whose={whose} choose={setWhose} />
      {mayBeLate && (byRisk || delays?.silent === null) && (
        <Switch
          name={t('ai.late.order')}
          options={[false, true]}
          chosen={byRisk}
          words={(risk) => t(risk ? 'ai.late.byRisk' : 'ai.late.byDue')}
          choose={setByRisk}
        />
      )}
    </>
  )
  const receiving = schema.collections.find(receives)
  const receive = () => receiving !== undefined && navigate(paths.new(receiving.id))
  useShortcuts({ n: receive })
  return (
    <div className={css.page}>
      <div className="visually-hidden">
        <Heading document={t('today.title')} focus={false}>
          {t('today.title')}
        </Heading>
      </div>
      <div className={css.top}>
        <FindBar schema={schema} />
        {receiving !== undefined && node?.read_only === false && (
          <Button size="sm" onClick={receive} rightSection={<kbd>n</kbd>} aria-keyshortcuts="n">
            {t('reception.title')}
          </Button>
        )}
        {node !== undefined && (
          <div className={css.standing}>
            <Standing node={node} />
          </div>
        )}
      </div>
      {today.isError && <ProblemNote error={today.error} />}
      {data === undefined && !today.isError && <Reading />}
      {data !== undefined && (
        <>
          <Heaps heaps={data.heaps} shown={heap} />
          {heap === null && <RemindersCard schema={schema} />}
          {heap === 'official' && node?.read_only === false && (
            <PortalButtons waiting={data.total > 0}>
              <SendReady tasks={data.tasks} />
            </PortalButtons>
          )}
          <Tasks
            schema={schema}
            title={title}
            tools={tools}
            delays={delays?.chances.filter(({ level }) => byRisk || level !== 'low')}
            aside={
              data.tasks.length === 0
                ? undefined
                : [...(byAge.includes(heap) || byRisk ? [] : [t('today.urgentFirst')]), t('today.keys')].join(' · ')
            }
            tasks={data.tasks}
            empty={<Nothing whole={heap === null} />}
          >
            {data.tasks.length < data.total && (
              <p className={css.more}>
                {t('today.shown', { shown: data.tasks.length, total: data.total })}
                {more < sizes.length - 1 && (
                  <Button variant="default" size="compact-sm" onClick={() => setMore(more + 1)}>
                    {t('today.more')}
                  </Button>
                )}
              </p>
            )}
          </Tasks>
          {data.total > 0 && <ExportTasks title={title} read={readAll} />}
        </>
      )}
    </div>
  )
}

function Heaps({ heaps, shown }: { heaps: Today['heaps']; shown: Heap | null }) {
  const { t, language } = useWords()
  return (
    <ul className={css.heaps}>
      {heaps.map(({ id, count }) => (
        <li key={id}>
          <Link
            to={id === shown ? paths.home : paths.heap(id)}
            data-heap={id}
            data-count={count}
            aria-current={id === shown || undefined}
          >
            <b>{showCount(count, language)}</b>
            {t(`today.heap.${id}`)}
          </Link>
        </li>
      ))}
    </ul>
  )
}

function Nothing({ whole }: { whole: boolean }) {
  const { t } = useWords()
  return (
    <>
      <b>{whole ? t('today.nothing') : t('today.nothingHere')}</b>
      {whole && t('today.nothingHint')}
    </>
  )
}
