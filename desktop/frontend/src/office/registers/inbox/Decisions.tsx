// What a person has to look at, a sentence each, with what settles it.
import { NativeSelect } from '@mantine/core'
import { useRef, useState } from 'react'
import { useNode } from '../../../base/api/queries'
import type { InboxKind, Schema } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { Pager } from '../../../feature/list/Pager'
import { Loaded } from '../../../base/ui/Page'
import { countOf, countText, kinds } from './counts'
import css from './inbox.module.css'
import { Item } from './Item'
import { useInbox, useInboxCounts } from './queries'
import { listTexts } from '../../../feature/list/texts'
import { inboxTexts } from './texts'

/** As many as the node gives of one page. */
const pageSize = 20

export function Decisions({ schema }: { schema: Schema }) {
  const { t } = useWords(inboxTexts)
  const [kind, setKind] = useState<InboxKind | null>(null)
  const [cursors, setCursors] = useState<string[]>([])
  const top = useRef<HTMLUListElement>(null)
  const page = useInbox(kind, cursors.at(-1))
  const readOnly = useNode().data?.read_only !== false
  const next = page.data?.next ?? null
  const back = cursors.length === 0 ? null : cursors.slice(0, -1)
  const forth = next === null ? null : [...cursors, next]
  const turn = (to: string[] | null) => {
    if (to !== null) setCursors(to)
    top.current?.scrollIntoView()
  }
  const choose = (chosen: InboxKind | null) => {
    setCursors([])
    setKind(chosen)
  }
  return (
    <Loaded query={page}>
      {({ items }) => (
        <>
          {items.length === 0 && <p>{t(kind === null ? 'inbox.none' : 'inbox.noneOfKind')}</p>}
          <ul ref={top} className={css.items}>
            {items.map((item) => (
              <Item key={`${item.kind} ${item.id} ${item.record}`} schema={schema} item={item} readOnly={readOnly} />
            ))}
          </ul>
          {(kind !== null || back !== null || forth !== null) && <Kinds kind={kind} choose={choose} />}
          {(back !== null || forth !== null) && (
            <Pager
              from={cursors.length * pageSize}
              count={items.length}
              total={null}
              back={back}
              forth={forth}
              turn={turn}
            />
          )}
        </>
      )}
    </Loaded>
  )
}

/** Narrows a list of several pages. It offers only the kinds of which something waits. */
function Kinds({ kind, choose }: { kind: InboxKind | null; choose: (kind: InboxKind | null) => void }) {
  const { t, language } = useWords(listTexts, inboxTexts)
  const counts = useInboxCounts().data
  if (counts === undefined) return null
  const waiting = kinds.filter((one) => one === kind || countOf(counts, one).count > 0)
  if (waiting.length === 0) return null
  // The node counts findings, such as a late entry of a closed book, together with conflicts.
  const nameOf = (one: InboxKind) => t(one === 'conflict' ? 'inbox.toSettle' : `inbox.kind.${one}`)
  const words = (one: InboxKind | null) =>
    one === null ? t('list.any') : `${nameOf(one)} (${countText(countOf(counts, one), language)})`
  const options = [null, ...waiting]
  return (
    <NativeSelect
      className={css.kinds}
      aria-label={t('inbox.kinds')}
      data={options.map((one) => ({ value: one ?? '', label: words(one) }))}
      value={kind ?? ''}
      onChange={({ currentTarget }) => choose(options[currentTarget.selectedIndex] ?? null)}
    />
  )
}
