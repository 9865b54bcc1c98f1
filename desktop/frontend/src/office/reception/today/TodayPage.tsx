// An officer's first page: what do I do next? One search bar, figures that open their lists, and one list of work.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { useDelays } from '../../suggest/Delay'
import { useSuggests } from '../../suggest/switches'
import { useApi, useNode, useRights } from '../../../base/api/queries'
import type { Heap, Schema, Task, Today } from '../../../base/api/types'
import { Link, navigate, paths } from '../../../base/ui/router'
import { useShortcuts } from '../../../base/ui/shortcuts'
import { Standing } from '../../../feature/network/Standing'
import { FindBar } from './FindBar'
import { showCount } from '../../../base/format/number'
import { useWords } from '../../../base/i18n'
import { useListMemory } from '../../../feature/list/memory'
import { Switch } from '../../../feature/list/ViewBar'
import { receives } from '../state'
import { PortalButtons } from '../../portal/PortalButtons'
import { ExportTasks } from '../../exports/ExportTasks'
import { maxRows } from '../../exports/gather'
import { SendReady } from '../../submit/SendReady'
import { Loaded, Page } from '../../../base/ui/Page'
import { FirstSteps } from './FirstSteps'
import { ProvinceRegisters } from './ProvinceRegisters'
import { useSeat } from '../../../base/api/seat'
import { distinct, sizes } from './queue'
import { QueueList } from './QueueList'
import { Tasks } from './Tasks'
import { Unfinished } from './Unfinished'
import css from './today.module.css'
import { useToday } from './queries'
import { todayCalls } from './calls'
import { cashPaths } from '../../cash/paths'
import { hamletsPaths } from '../../hamlets/paths'
import { todayPaths } from './paths'
import { ReminderLine } from './ReminderLine'
import { cashFirstTexts } from '../../cash/texts.first'
import { hamletsFirstTexts } from '../../hamlets/texts.first'
import { todayTexts } from './texts'

/** Lists in which what has lain longest is first, whenever it is due. */
const byAge: (Heap | null)[] = ['papers', 'ready', 'official']

export type QueueProps = { schema: Schema; unfolded?: boolean; approvalsFirst?: boolean }

type Props = QueueProps & { heap: Heap | null }

function useMayReceive(): boolean {
  const writes = useNode().data?.read_only === false
  return useRights().may('write') && writes
}

export function TodayPage(props: Props) {
  const { schema, heap } = props
  const { t } = useWords(cashFirstTexts, hamletsFirstTexts, todayTexts)
  const node = useNode().data
  const mayReceive = useMayReceive()
  const receiving = schema.collections.find(receives)
  const receive = () => receiving !== undefined && navigate(paths.new(receiving.id))
  useShortcuts({ n: receive })
  const standing = node !== undefined && (
    <div className={css.standing}>
      <Standing node={node} />
    </div>
  )
  return (
    <Page title={t('today.title')} lead={standing} focus={false}>
      <div className={css.find}>
        <FindBar schema={schema} />
        {receiving !== undefined && mayReceive && (
          <Button size="sm" onClick={receive} rightSection={<kbd>n</kbd>} aria-keyshortcuts="n">
            {t('reception.title')}
          </Button>
        )}
        {receiving?.hamlet !== undefined && mayReceive && (
          <Button size="sm" variant="default" onClick={() => navigate(hamletsPaths.hamletNotices)}>
            {t('hamlets.notices.title')}
          </Button>
        )}
        {node?.read_only === false && schema.collections.some(({ fee }) => fee !== undefined) && (
          <Button size="sm" variant="default" onClick={() => navigate(cashPaths.cash)}>
            {t('cash.title')}
          </Button>
        )}
      </div>
      <Work {...props} />
      {heap === null && <ProvinceRegisters schema={schema} />}
    </Page>
  )
}

/** With `onListed`, the work shares its page with a leader's figures. It begins short, and reports its records. */
type WorkProps = Props & { onListed?: (ids: string[]) => void }

export function Work({ schema, heap, unfolded = false, approvalsFirst = false, onListed }: WorkProps) {
  const { t } = useWords(todayTexts)
  const node = useNode().data
  const mayReceive = useMayReceive()
  const shares = onListed !== undefined
  const [short, setShort] = useState(shares && !approvalsFirst)
  const [more, setMore] = useState(0)
  const { whose: remembered, setWhose, byRisk: wanted, setByRisk } = useListMemory()
  // What is assigned to the officer has its own figure here, so the switch doesn't offer it a second time.
  const whose = remembered === 'mine' ? null : remembered
  // A leader's queue has only her own work. The office's is one switch away.
  const hasOwn = useSeat() === 'leader' && heap === null
  const [wantsOwn, setWantsOwn] = useState(true)
  const own = hasOwn && wantsOwn
  const source = own ? 'mine' : heap
  const limit = sizes[more] ?? 200
  const mayBeLate =
    useSuggests('late') && !own && !unfolded && !approvalsFirst && [null, 'today', 'mine'].includes(heap)
  const byRisk = wanted && mayBeLate
  const today = useToday(source, limit, whose, byRisk)
  const delays = useDelays(today.data?.tasks ?? [])
  const api = useApi(todayCalls)
  const title = heap === null ? t(byRisk ? 'ai.late.title' : 'today.first') : t(`today.heap.${heap}`)
  const tools = (
    <>
      <Switch<typeof remembered>
        name={t('whose.label')}
        options={hasOwn ? ['mine', null, 'concerning'] : [null, 'concerning']}
        chosen={own ? 'mine' : whose}
        words={(option) => t(option === 'mine' ? 'remind.me' : `whose.${option ?? 'all'}`)}
        choose={(option) => {
          setWantsOwn(option === 'mine')
          setWhose(option === 'mine' ? null : option)
        }}
      />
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
  const keys = [...(byAge.includes(heap) || byRisk ? [] : [t('today.urgentFirst')]), t('today.keys')].join(' · ')
  const list = {
    schema,
    title,
    tools,
    delays: delays?.chances.filter(({ level }) => byRisk || level !== 'low'),
    aside: today.data?.total === 0 && !own ? undefined : keys,
    empty: heap === null && !shares ? `${t('today.nothing')} ${t('today.nothingHint')}` : t('today.nothingHere'),
  }
  const footer = (listed: Task[], moreApprovals: boolean, shown = listed.length) => {
    if (today.data === undefined || listed.length === 0) return null
    const { tasks, total } = today.data
    const readAll = async () => {
      const all = await api.today(source, maxRows, whose, undefined, byRisk)
      return { items: distinct([...listed, ...all.tasks]), cut: moreApprovals || all.tasks.length < all.total }
    }
    // Approvals may or may not be among the records that weren't read, so with them the total isn't known.
    const knowsTotal = shown === listed.length && shown === tasks.length && !moreApprovals
    const isCut = shown < listed.length || tasks.length < total || moreApprovals
    return (
      <>
        <span>
          {knowsTotal ? t('today.shown', { shown: tasks.length, total }) : isCut && t('queue.first', { n: shown })}
        </span>
        {isCut && more < sizes.length - 1 && (
          <Button variant="default" onClick={() => (short ? setShort(false) : setMore(more + 1))}>
            {t('today.more')}
          </Button>
        )}
        <ExportTasks title={title} read={readAll} />
      </>
    )
  }
  const queue = { ...list, limit, unfolded, approvalsFirst, byRisk, short, onListed, footer }
  return (
    <>
      <Loaded query={today}>
        {({ heaps, tasks, total, as_of_ms: nowMs }) => (
          <>
            {!(shares && own) && <Heaps heaps={heaps} shown={heap} />}
            {heap === null && (
              <div className={css.remarks}>
                <FirstSteps schema={schema} />
                <Unfinished />
                <ReminderLine />
              </div>
            )}
            {heap === 'official' && mayReceive && (
              <PortalButtons waiting={total > 0}>
                <SendReady tasks={tasks} />
              </PortalButtons>
            )}
            {heap === null ? (
              <QueueList {...queue} tasks={tasks} nowMs={nowMs} />
            ) : (
              <Tasks {...list} tasks={tasks}>
                {footer(tasks, false)}
              </Tasks>
            )}
          </>
        )}
      </Loaded>
      {/* The notices may say why the work can't be read. They stay while it is tried again. */}
      {heap === null && today.data === undefined && today.errorUpdateCount > 0 && (
        <QueueList {...queue} tasks={[]} nowMs={node?.now_ms ?? today.errorUpdatedAt} empty={null} />
      )}
    </>
  )
}

function Heaps({ heaps, shown }: { heaps: Today['heaps']; shown: Heap | null }) {
  const { t, language } = useWords(todayTexts)
  return (
    <ul className={css.heaps}>
      {heaps.map(({ id, count }) => (
        <li key={id}>
          <Link
            to={id === shown ? todayPaths.today : todayPaths.heap(id)}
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
