// An officer's first page: what do I do next? One bar, tabs that count the kinds of work, and one list.
import { Button, NativeSelect } from '@mantine/core'
import { useState } from 'react'
import { createPortal } from 'react-dom'
import { useApi, useNode, useRights } from '../../../../base/api/queries'
import { useSeat } from '../../../../base/api/seat'
import type { Heap, Schema, Task, Today } from '../../../../base/api/types'
import { useWords } from '../../../../base/i18n'
import { lazyComponent } from '../../../../base/loading'
import { Loaded, Page } from '../../../../base/ui/Page'
import { navigate, paths } from '../../../../base/ui/router'
import { useShortcuts } from '../../../../base/ui/shortcuts'
import { TabBar, Tabs } from '../../../../base/ui/Tabs'
import { useListMemory, type WhoseWork } from '../../../../feature/list/memory'
import { cashPaths } from '../../cash/paths'
import { cashFirstTexts } from '../../cash/texts.first'
import { ExportTasks } from '../../../exports/ExportTasks'
import { maxRows } from '../../../exports/gather'
import { hamletsPaths } from '../../../people/hamlets/paths'
import { hamletsFirstTexts } from '../../../people/hamlets/texts.first'
import { HerDay } from '../../../registers/schedule/HerDay'
import { PortalButtons } from '../../portal/PortalButtons'
import { SendReady } from '../../submit/SendReady'
import { receives } from '../state'
import { todayCalls } from './calls'
import { FindBar } from './FindBar'
import { FirstSteps } from './FirstSteps'
import { todayPaths } from './paths'
import { ProvinceRegisters } from './ProvinceRegisters'
import { firstRows, useToday } from './queries'
import { distinct } from './queue'
import { QueueList } from './QueueList'
import { Tasks } from './Tasks'
import { todayTexts } from './texts'
import css from './today.module.css'

const ShortMark = lazyComponent(() => import('../../portal/ShortLists'), 'ShortMark', { quiet: true })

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
  const actions = (
    <>
      {receiving?.hamlet !== undefined && mayReceive && (
        <Button variant="default" onClick={() => navigate(hamletsPaths.hamletNotices)}>
          {t('hamlets.notices.title')}
        </Button>
      )}
      {node?.read_only === false && schema.collections.some(({ fee }) => fee !== undefined) && (
        <Button variant="default" onClick={() => navigate(cashPaths.cash)}>
          {t('cash.short')}
        </Button>
      )}
      {receiving !== undefined && mayReceive && (
        <Button onClick={receive} rightSection={<kbd>n</kbd>} aria-keyshortcuts="n">
          {t('reception.title')}
        </Button>
      )}
    </>
  )
  return (
    <Page
      title={t('today.title')}
      search={<FindBar schema={schema} />}
      actions={actions}
      width="full"
      focus={false}
      className={css.page}
    >
      <Work {...props} />
      {heap === null && <ProvinceRegisters schema={schema} />}
    </Page>
  )
}

/** With `onListed`, the work shares its page with a leader's figures. It begins short, and reports its records. */
type WorkProps = Props & { onListed?: (ids: string[]) => void }

export function Work(props: WorkProps) {
  const { schema, heap: inAddress, unfolded = false, approvalsFirst = false, onListed } = props
  const { t } = useWords(todayTexts)
  const node = useNode().data
  const mayReceive = useMayReceive()
  const shares = onListed !== undefined
  const [short, setShort] = useState(shares && !approvalsFirst)
  const [more, setMore] = useState(0)
  // Another list follows a leader's queue, so its buttons take no row below it.
  const [besideTabs, setBesideTabs] = useState<HTMLElement | null>(null)
  const { whose: chosen, setWhose } = useListMemory()
  // The address /today/mine is the first tab with her own work. A leader's first page begins with that too.
  const heap = inAddress === 'mine' ? null : inAddress
  const usual = useSeat() === 'leader' && heap === null ? 'mine' : 'all'
  const whose = inAddress === 'mine' ? 'mine' : (chosen ?? usual)
  const narrowed = whose === 'all' ? null : whose
  // Her own work includes what has no deadline.
  const source = heap ?? (whose === 'mine' ? 'mine' : null)
  const limit = [firstRows, 100][more] ?? Math.min(200 * (more - 1), maxRows)
  const today = useToday(source, limit, narrowed)
  // Beside the office's figures, the counts of a leader's own work would be taken for the office's.
  const heaps = shares && whose === 'mine' ? [] : (today.data?.heaps ?? [])
  const api = useApi(todayCalls)
  const title = heap === null ? t('today.first') : t(`today.heap.${heap}`)
  const chooseWhose = (whose: WhoseWork) => {
    setWhose(whose)
    if (inAddress === 'mine') navigate(todayPaths.today)
  }
  const chooseHeap = (to: Tab) => {
    setWhose(whose) // The list is then the one that its tab has counted.
    navigate(to === null ? todayPaths.today : todayPaths.heap(to))
  }
  const asked = [heap, whose, limit, short, unfolded].join()
  const list = {
    schema,
    title,
    listed: asked,
    empty: t(heap === null && !shares ? 'today.nothing' : 'today.nothingHere'),
  }
  const footer = (listed: Task[], moreApprovals: boolean, shown = listed.length) => {
    if (today.data === undefined || listed.length === 0) return null
    const { tasks, total } = today.data
    const readAll = async () => {
      const all = await api.today(source, maxRows, narrowed)
      return { items: distinct([...listed, ...all.tasks]), cut: moreApprovals || all.tasks.length < all.total }
    }
    // Approvals may or may not be among the records that weren't read, so with them the total isn't known.
    const knowsTotal = shown === listed.length && shown === tasks.length && !moreApprovals
    const isCut = shown < listed.length || tasks.length < total || moreApprovals
    const controls = (
      <>
        {(more < 2 ? isCut : tasks.length < total && limit < maxRows) && (
          <Button variant={shares ? 'subtle' : 'default'} onClick={() => (short ? setShort(false) : setMore(more + 1))}>
            {t('today.more')}
          </Button>
        )}
        <ExportTasks title={title} read={readAll} quiet={shares} />
      </>
    )
    if (shares) return besideTabs && createPortal(controls, besideTabs)
    return (
      <>
        <span>
          {knowsTotal ? t('today.shown', { shown: tasks.length, total }) : isCut && t('queue.first', { n: shown })}
        </span>
        {controls}
      </>
    )
  }
  const queue = { ...list, limit, unfolded, approvalsFirst, short, onListed, footer }
  return (
    <div className={css.work}>
      {today.data?.day && <HerDay items={today.data.day} />}
      <TabBar
        end={
          <>
            {!shares && today.data?.short_sources && <ShortMark sources={today.data.short_sources} />}
            <span ref={setBesideTabs} className={css.controls} />
            <WhoseChoice whose={whose} choose={chooseWhose} />
          </>
        }
      >
        <Heaps heaps={heaps} shown={heap} choose={chooseHeap} />
      </TabBar>
      <Loaded query={today}>
        {({ tasks, total, as_of_ms: nowMs }) => (
          <>
            {heap === null && <FirstSteps schema={schema} />}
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
    </div>
  )
}

type Tab = Exclude<Heap, 'mine'> | null

function Heaps({ heaps, shown, choose }: { heaps: Today['heaps']; shown: Tab; choose: (tab: Tab) => void }) {
  const { t } = useWords(todayTexts)
  const count = (tab: Tab) => heaps.find(({ id }) => id === tab)?.count
  return (
    <Tabs<Tab>
      name={t('today.kinds')}
      options={[null, ...heaps.map(({ id }) => id).filter((id) => id !== 'mine')]}
      chosen={shown}
      words={(tab) => (tab === null ? t('today.first') : t(`today.heap.${tab}`))}
      count={count}
      tabProps={(tab) => ({ 'data-heap': tab ?? undefined, 'data-late': tab === 'overdue' && count(tab) !== 0 })}
      choose={choose}
    />
  )
}

const whoseChoices: WhoseWork[] = ['all', 'mine', 'concerning']

function WhoseChoice({ whose, choose }: { whose: WhoseWork; choose: (whose: WhoseWork) => void }) {
  const { t } = useWords(todayTexts)
  return (
    <NativeSelect
      variant="unstyled"
      className={css.whose}
      aria-label={t('whose.label')}
      data={whoseChoices.map((value) => ({ value, label: t(`whose.${value}`) }))}
      value={whose}
      onChange={({ currentTarget }) => choose(whoseChoices[currentTarget.selectedIndex] ?? 'all')}
    />
  )
}
