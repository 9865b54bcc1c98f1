// This machine: its lines, what hasn't arrived, and how well its data are kept. For when someone asks.
import { useNode, useRights } from '../api/queries'
import type { NodeState, Peer } from '../api/types'
import { Link, paths } from '../app/router'
import { showCount } from '../format/number'
import { pick, useWords } from '../i18n'
import { Heading } from '../ui/Heading'
import { ProblemNote } from '../ui/ProblemNote'
import { Reading } from '../ui/Reading'
import { carriersText } from '../ui/Tick'
import { contactText, lineState } from './line'
import css from './node.module.css'
import { roleText } from './role'
import { ageText } from './age'
import { useNow } from './useNow'

export function MachinePage() {
  const { t } = useWords()
  const node = useNode()
  return (
    <div className={css.page}>
      <Heading document={t('machine.title')}>{node.data?.name ?? t('machine.title')}</Heading>
      {node.isError && <ProblemNote error={node.error} />}
      {node.data === undefined ? !node.isError && <Reading /> : <Machine node={node.data} />}
    </div>
  )
}

function Machine({ node }: { node: NodeState }) {
  const { t } = useWords()
  const { may } = useRights()
  return (
    <>
      <section className={css.card}>
        <h2>{t('machine.lines')}</h2>
        {node.peers.length === 0 ? <p>{t('machine.alone')}</p> : <LineTable peers={node.peers} />}
        {may('write') && (
          <p>
            <Link to={paths.stick}>{t('other.stick')}</Link>: {t('other.stickHint')}
          </p>
        )}
      </section>
      {node.role !== 'province' && node.peers.length > 0 && <Waiting unsent={node.unsent} />}
      <Keeping node={node} />
    </>
  )
}

function LineTable({ peers }: { peers: Peer[] }) {
  const { t } = useWords()
  return (
    <table className={css.table}>
      <tbody>
        {peers.map((peer) => (
          <tr key={peer.device} data-peer={peer.device} data-line={lineState(peer)}>
            <th scope="row">
              {peer.name}
              <small>{roleText(peer.role, t)}</small>
            </th>
            <td>
              {t(`line.${lineState(peer)}`)}
              <small>{contactText(peer, t)}</small>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function Waiting({ unsent }: { unsent: NodeState['unsent'] }) {
  const { t, language } = useWords()
  const now = useNow()
  return (
    <section className={css.card}>
      <h2>{`${t('header.unsent')}: ${showCount(unsent.count, language)}`}</h2>
      <p>{unsent.count === 0 ? t('header.unsentNoneHint') : t('header.unsentHint')}</p>
      {unsent.count > 0 && unsent.oldest_ms !== null && now !== null && (
        <p>{t('header.oldest', { age: ageText(unsent.oldest_ms, now, t) })}</p>
      )}
      {unsent.carried.length > 0 && <p>{t('header.carriedBy', { who: carriersText(unsent.carried, language) })}</p>}
    </section>
  )
}

const megabytes = (bytes: number) => Math.ceil(bytes / 1_000_000)

/** What protects the disk, and what is being read or made anew behind the office's back. */
function Keeping({ node: { protection, checking, views } }: { node: NodeState }) {
  const { t, language } = useWords()
  return (
    <section className={css.card}>
      <h2>{t('machine.keeping')}</h2>
      <p data-protection={protection.class}>{pick(protection.says, language)}</p>
      {protection.damaged && <p>{t('protection.damaged')}</p>}
      {protection.rotating && <p>{t('protection.rotating')}</p>}
      {checking.left > 0 && (
        <p>{`${t('checking.title', { done: Math.floor((100 * (checking.total - checking.left)) / checking.total) })}, ${t('checking.left', { left: showCount(megabytes(checking.left), language), total: showCount(megabytes(checking.total), language) })}.`}</p>
      )}
      {views.map((view) => (
        <ViewState key={view.name} view={view} />
      ))}
    </section>
  )
}

function ViewState({ view }: { view: NodeState['views'][number] }) {
  const { t, language } = useWords()
  if (view.state === 'computing')
    return <p data-view={view.name}>{t(`view.${view.name}`, { done: showCount(view.done, language) })}</p>
  if (view.unread > 0) return <p data-view={view.name}>{t('view.unread', { count: view.unread })}</p>
  return null
}
