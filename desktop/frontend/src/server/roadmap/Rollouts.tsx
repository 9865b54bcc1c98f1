// What goes out in waves: one card for each rule, register and phase. A release has its own page.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { Link } from '../../base/ui/router'
import asks from '../requests/asks.module.css'
import { useWords } from '../../base/i18n'
import offices from '../monitor/offices.module.css'
import { Chip } from '../../base/ui/Chip'
import { FormDialog } from '../../base/ui/Form'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Table, type Column } from '../../base/ui/Table'
import { useOrder } from './queries'
import css from './roadmap.module.css'
import { eventText, nameOf, onwardKey, titleOf } from './words'
import type { Roadmap, RoadmapOrder, Rollout } from './calls'
import { watchPaths } from '../monitor/paths'
import { roadmapPaths } from './paths'
import { Story } from './Story'
import { roadmapTexts } from './texts'

const tones = { going: 'ok', paused: 'wait', stopped: 'bad', done: 'plain', back: 'plain' } as const

const ended = ({ state }: Rollout) => state === 'done' || state === 'back'

/** A commune keeps a register's version, so taking that back only stops sending it. */
const stays = ({ kind }: Rollout) => kind === 'register'

export function Rollouts({ page }: { page: Roadmap }) {
  const { t } = useWords(roadmapTexts)
  const order = useOrder()
  const [asking, setAsking] = useState<{ text: string; what: RoadmapOrder } | null>(null)
  const { communes, phases } = page
  const rollouts = page.rollouts.filter(({ kind }) => kind !== 'release')
  const releases = page.rollouts.filter((r) => r.kind === 'release' && r.current && !ended(r))
  const starts = phases
    .map((_, i) => ({ n: i + 1, ready: communes.filter((c) => c.phase === i && c.ready !== '').length }))
    .filter(
      ({ n, ready }) => ready > 1 && !rollouts.some((r) => !ended(r) && r.kind === 'phase' && r.subject === String(n)),
    )
    .map(({ n, ready }) => ({
      text: t('roadmap.raiseAll', { n, ready }),
      what: { do: 'phase', phase: n } satisfies RoadmapOrder,
    }))
  return (
    <section className={offices.right} aria-label={t('roadmap.waves')}>
      {order.isError && <ProblemNote error={order.error} />}
      {(rollouts.length === 0 || releases.length > 0) && (
        <Card title={t('roadmap.waves')}>
          {releases.length === 0 && <p className={offices.soft}>{t('roadmap.none')}</p>}
          {releases.map((r) => (
            <p key={r.id}>
              <b>{titleOf(r, t)}</b> <Chip tone={tones[r.state]}>{t(`roadmap.state.${r.state}`)}</Chip>{' '}
              <small className={css.wave}>{t('roadmap.waveOf', { n: r.open, of: r.waves.length })}</small>
            </p>
          ))}
        </Card>
      )}
      {[...rollouts]
        .sort((a, b) => Number(ended(a)) - Number(ended(b)))
        .map((r) => (
          <RolloutCard key={r.id} page={page} r={r} />
        ))}
      <div className={asks.buttons}>
        {starts.map((start) => (
          <Button key={start.text} variant="default" disabled={order.isPending} onClick={() => setAsking(start)}>
            {start.text}
          </Button>
        ))}
        {page.releases.length > 0 && (
          <Button component={Link} to={roadmapPaths.release} variant="default">
            {t('release.plainTitle')}
          </Button>
        )}
      </div>
      {asking !== null && (
        <FormDialog
          title={asking.text}
          onClose={() => setAsking(null)}
          busy={order.isPending}
          submitLabel={t('roadmap.begin')}
          submitProps={{ 'data-autofocus': true }}
          onSubmit={() => order.mutate(asking.what, { onSettled: () => setAsking(null) })}
        >
          <p>{t('roadmap.beginAsk')}</p>
        </FormDialog>
      )}
    </section>
  )
}

function RolloutCard({ page, r }: { page: Roadmap; r: Rollout }) {
  const { t, language } = useWords(roadmapTexts)
  const [open] = useState(!ended(r))
  const stop =
    r.state === 'stopped' || r.state === 'back' ? r.story.filter(({ what }) => what === 'stopped').at(-1) : undefined
  const columns: Column<Rollout['waves'][number]>[] = [
    {
      id: 'wave',
      header: t('roadmap.waves'),
      width: '150px',
      cell: (_, i) => t('roadmap.wave', { n: i + 1 }),
      detail: ({ size, hard }) => t('roadmap.size', { n: size, hard }),
    },
    { id: 'state', header: t('asks.standing'), cell: (_, i) => <WaveCell page={page} r={r} n={i + 1} /> },
  ]
  return (
    <details className={css.rollout} open={open} data-rollout={r.kind}>
      <summary>
        <b>{titleOf(r, t)}</b>{' '}
        <Chip tone={tones[r.state]}>
          {t(stays(r) && r.state === 'back' ? 'roadmap.register.ended' : `roadmap.state.${r.state}`)}
        </Chip>
        <small>{t('roadmap.waveOf', { n: r.open, of: r.waves.length })}</small>
        {stop !== undefined && <span className={css.why}>{eventText(page, r, stop, t, language)}</span>}
      </summary>
      <Table hideHeader label={titleOf(r, t)} columns={columns} rows={r.waves} rowKey={(_, i) => i} />
      <p className={css.key}>
        <small>{t('roadmap.wellMeans', { n: r.policy.work_days })}</small>
      </p>
      {r.current && r.state !== 'back' && !(stays(r) && ended(r)) && <Steering r={r} />}
      <details className={css.story} open={!open}>
        <summary>{t('roadmap.story')}</summary>
        <Story page={page} r={r} />
      </details>
    </details>
  )
}

const states = ['well', 'took', 'fault', 'returned', 'waiting', 'silent'] as const

function WaveCell({ page, r, n }: { page: Roadmap; r: Rollout; n: number }) {
  const { t } = useWords(roadmapTexts)
  const before = r.waves[n - 2]
  if (n > r.open) {
    if (ended(r)) return t('roadmap.notSent')
    return n === r.open + 1 && before !== undefined
      ? t('roadmap.opensWhen', { n: before.enough, wave: n - 1, well: before.well })
      : t('roadmap.after', { n: n - 1 })
  }
  const stateText = (state: (typeof states)[number]) =>
    t(stays(r) && state === 'returned' ? 'roadmap.register.returned' : `roadmap.office.${state}`)
  const heaps = states
    .map((state) => ({
      state,
      of: r.recipients.filter((c) => c.wave === n && state === (c.silent ? 'silent' : c.state)),
    }))
    .filter(({ of }) => of.length > 0)
  return (
    <>
      <div className={css.tiles}>
        {heaps.flatMap(({ state, of }) =>
          of.map(({ code }) => {
            const says = `${nameOf(page, code)}: ${stateText(state)}`
            return <Link key={code} to={watchPaths.office(code)} title={says} aria-label={says} data-state={state} />
          }),
        )}
      </div>
      <small>{heaps.map(({ state, of }) => `${of.length} ${stateText(state)}`).join(' · ')}</small>
    </>
  )
}

function Steering({ r }: { r: Rollout }) {
  const { t } = useWords(roadmapTexts)
  const order = useOrder()
  const [asking, setAsking] = useState<'back' | 'onward' | null>(null)
  const give = (what: RoadmapOrder['do']) =>
    order.mutate({ do: what, rollout: r.id, wave: r.open }, { onSettled: () => setAsking(null) })
  const keyOf = (what: 'back' | 'onward') => (what === 'onward' ? onwardKey(r) : stays(r) ? 'register.back' : what)
  const toggle = r.state === 'going' ? 'pause' : 'resume'
  return (
    <div className={css.foot}>
      {!ended(r) && (
        <Button variant="default" disabled={order.isPending} onClick={() => give(toggle)}>
          {t(`roadmap.${toggle}`)}
        </Button>
      )}
      <Button
        variant="default"
        c="var(--bad)"
        disabled={order.isPending}
        onClick={() => (r.state === 'stopped' ? give('back') : setAsking('back'))}
      >
        {t(`roadmap.${keyOf('back')}`)}
      </Button>
      {r.state === 'going' && (
        <Button variant="default" onClick={() => setAsking('onward')}>
          {t(`roadmap.${onwardKey(r)}`)}
        </Button>
      )}
      {order.isError && <ProblemNote error={order.error} />}
      {asking !== null && (
        <FormDialog
          title={titleOf(r, t)}
          onClose={() => setAsking(null)}
          busy={order.isPending}
          submitLabel={t(`roadmap.${keyOf(asking)}`)}
          submitProps={{ 'data-autofocus': true }}
          onSubmit={() => give(asking)}
        >
          <p>{t(`roadmap.${keyOf(asking)}Ask`, { n: r.open, next: r.open + 1 })}</p>
        </FormDialog>
      )}
    </div>
  )
}
