// A directive: what was ordered, who has it, its tasks, and its figures before and after.
import { Box, Button } from '@mantine/core'
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useAtProvince, useRights } from '../../base/api/queries'
import type { Collection, Schema } from '../../base/api/types'
import { useNotice } from '../../base/ui/notices'
import { paths } from '../../base/ui/router'
import { dotted } from '../../base/format/text'
import { showDate, showMoment } from '../../base/format/time'
import { Value } from '../overview/Cards'
import { sentences } from '../overview/changeWords'
import css from '../overview/kpi.module.css'
import { Mark, Paragraphs, Topic } from '../overview/Method'
import { periodText, showPeriod } from '../overview/periods'
import { useFigures, withQuery } from '../overview/queries'
import { ReachLine } from '../overview/Reach'
import { Awaited, Panel, Sheet } from '../overview/Sheet'
import { useFigureWords } from '../overview/words'
import { useAtCentre } from '../../feature/network/level'
import { Deliveries } from '../../server/centre/relay/Deliveries'
import { Links } from '../../feature/record/Links'
import { Dialog } from '../../base/ui/Dialog'
import { MoreMenu, type Action } from '../../base/ui/MoreMenu'
import { Card, InHeading } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Table, type Column } from '../../base/ui/Table'
import { EffectLine } from './EffectLine'
import { BeforeAndAfter, Outcome, outcomeOf, useUnreceived } from './Outcome'
import { verdict } from './verdict'
import { type Comparison, type Directive, type DirectiveStep, type Effect, directivesCalls } from './calls'
import { useDirectives } from './queries'
import { overviewPaths } from '../overview/paths'
import { relayTexts } from '../../server/centre/relay/texts'
import { directivesTexts } from './texts'

type Props = { directive: Directive }

/** Somebody who may see only figures has no `collection`, and sees no tasks. */
type PageProps = { schema: Schema; collection: Collection | undefined; id: string }

export function DirectivePage({ schema, collection, id }: PageProps) {
  const { t, label } = useFigureWords(directivesTexts, relayTexts)
  const call = collection ? 'directive' : 'overviewDirective'
  const found = useFigures([call, id], (api) => api.with(directivesCalls)[call](id))
  const directive = found.data
  const atCentre = useAtCentre()
  const units = directive?.units.map((unit) => label(unit.label)).join(', ')
  return (
    <Sheet
      title={
        atCentre || directive?.from_centre
          ? t('relay.directive')
          : collection
            ? label(collection.label)
            : t('directives.title')
      }
      lead={
        directive?.effects[0] && (
          <ReachLine reach={directive.reach} directed>
            <EffectMethod directive={directive} />
          </ReachLine>
        )
      }
    >
      <Awaited query={found} />
      {directive && (
        <>
          <Steps directive={directive} />
          <Card flush className={css.prose}>
            <b>{directive.text}</b>
            <small>
              {t('directives.facts', {
                by: directive.issued_by,
                issued: showDate(directive.issued),
                owner: directive.owner,
                deadline: showDate(directive.deadline),
              })}
            </small>
            {units && <small>{`${t('directives.units')}: ${units}`}</small>}
            {directive.reminded && (
              <b data-tone="poor">
                {t('directives.remindedAt', { at: showMoment(directive.copies[0]?.reminded_ms ?? 0) })}
              </b>
            )}
            {directive.withdrawn !== '' && (
              <b data-tone="poor">{t('directives.withdrawn', { day: showDate(directive.withdrawn) })}</b>
            )}
          </Card>
          {directive.effects.map((effect) => (
            <EffectPanel key={effect.figure.id} directive={directive} effect={effect} />
          ))}
          {atCentre ? (
            <Panel title={t('relay.deliveries')}>
              <Deliveries id={id} />
            </Panel>
          ) : (
            <>
              {!isUnanswered(directive, collection) && (
                <Copies directive={directive} open={id} listsTasks={collection !== undefined} />
              )}
              {collection && <Links schema={schema} collection={collection} record={{ id }} />}
            </>
          )}
        </>
      )}
    </Sheet>
  )
}

/** An office's own directive has only the office as its addressee, which is worth a row once somebody has taken it. */
const isUnanswered = ({ copies }: Directive, collection: Collection | undefined) =>
  collection?.id === 'directives' && copies.length === 1 && copies[0]?.acknowledged_ms === null

/** Sends a reminder to some communes, or to all that haven't acknowledged the directive. */
function useRemind({ id }: Directive) {
  const { t } = useFigureWords(directivesTexts)
  const api = useApi(directivesCalls)
  const client = useQueryClient()
  const notice = useNotice()
  return useMutation({
    mutationFn: (communes: string[]) => api.remindDirective(id, communes),
    onSuccess: () => notice(t('record.done', { action: t('directives.remind') }), t('directives.travels')),
    // A refusal means that a commune has answered meanwhile, or that the directive was withdrawn.
    onSettled: () => client.invalidateQueries({ queryKey: ['kpis'] }),
  })
}

function Steps({ directive }: Props) {
  const { t } = useFigureWords(directivesTexts)
  const api = useApi(directivesCalls)
  const client = useQueryClient()
  const notice = useNotice()
  const province = useAtProvince()
  const atCentre = useAtCentre()
  const writes = useRights().may('write')
  const own = useDirectives(0).data?.may_issue === true && province === (directive.collection === 'province_directives')
  const [asking, setAsking] = useState(false)
  const step = useMutation({
    mutationFn: (name: DirectiveStep) => api.stepDirective(directive.id, name),
    onSuccess: (_, name) => {
      notice(t('record.done', { action: t(`directives.${name}`) }), t('directives.travels'))
      return client.invalidateQueries({ queryKey: ['kpis'] })
    },
    onSettled: () => setAsking(false),
  })
  const remind = useRemind(directive)
  const silent = directive.copies.filter((copy) => copy.remindable && copy.acknowledged_ms === null).length
  const button = (name: DirectiveStep) => (
    <Button disabled={step.isPending} data-move={name} onClick={() => step.mutate(name)}>
      {t(`directives.${name}`)}
    </Button>
  )
  const isUnseen = !province && writes && directive.copies[0]?.acknowledged_ms === null
  // The province waits for her confirmation. For the office's own directive it is no main step.
  const isAwaited = directive.collection === 'province_directives'
  const others: Action[] = []
  if (isUnseen && !isAwaited) others.push({ label: t('directives.acknowledge'), run: () => step.mutate('acknowledge') })
  if (own) others.push({ label: t('directives.withdraw'), run: () => setAsking(true), destroys: true })
  if (directive.withdrawn !== '') return null
  return (
    <>
      {step.isError && <ProblemNote error={step.error} />}
      {remind.isError && <ProblemNote error={remind.error} />}
      <InHeading>
        {others.length > 0 && <MoreMenu actions={others} />}
        {province && own && silent > 0 && (
          <Button variant="default" disabled={remind.isPending} onClick={() => remind.mutate([])}>
            {t('directives.remindAll', { n: silent })}
          </Button>
        )}
        {isUnseen && isAwaited && button('acknowledge')}
        {province &&
          !atCentre &&
          own &&
          !directive.early &&
          directive.effects.some(({ others }) => others) &&
          button('share')}
      </InHeading>
      <Dialog opened={asking} onClose={() => setAsking(false)} title={t('directives.withdrawAsk')}>
        <p>{directive.text}</p>
        <div className={css.line}>
          {button('withdraw')}
          <Button variant="default" data-autofocus onClick={() => setAsking(false)}>
            {t('form.cancel')}
          </Button>
        </div>
      </Dialog>
    </>
  )
}

/** For the page's `Method`: what the figures cover, and all that they show and don't show. */
function EffectMethod({ directive }: Props) {
  const words = useFigureWords(directivesTexts)
  const { t, label, number } = words
  const atCentre = useAtCentre()
  const unreceived = useUnreceived(directive)
  const covers = (atCentre || directive.from_centre) && t(atCentre ? 'relay.coversProvinces' : 'relay.coversCommunes')
  // The page shows what is known now, and data that arrived late may have changed the weeks before the directive.
  const revised = ({ baseline, directed: { before }, figure: { unit } }: Effect) => {
    if (baseline === null || before.value === null) return false
    const [then, now] = [number(baseline, unit), number(before.value, unit)]
    return then !== now && t('directives.revised', { then, now })
  }
  const verdicts = directive.effects.map((one) =>
    sentences(
      `${label(one.figure.label)}.`,
      unreceived ? t('relay.unreceived') : verdict(directive, one, words),
      revised(one),
    ),
  )
  return (
    <Topic title={t('directives.effectTopic')} open>
      <Paragraphs texts={[covers, ...verdicts, t('directives.lineKey')]} />
    </Topic>
  )
}

/** A group of units, or at the centre one province. */
type EffectRow = Comparison & { name: string; code?: string; silent?: boolean }

function EffectPanel({ directive, effect }: Props & { effect: Effect }) {
  const words = useFigureWords(directivesTexts)
  const { t, label, number } = words
  const { figure, directed, others } = effect
  const atCentre = useAtCentre()
  const names =
    directive.units.length > 0
      ? directive.units.map((unit) => label(unit.label))
      : directive.copies.map(({ name }) => name)
  const onlyName = !atCentre && directed.units === 1 && names.length === 1 ? names[0] : undefined
  const rows: EffectRow[] = [
    { name: onlyName || t('directives.directed', { n: directed.units }), ...directed },
    ...(others ? [{ name: t('directives.others', { n: others.units }), ...others }] : []),
    ...(effect.provinces ?? []),
  ]
  const columns: Column<EffectRow>[] = [
    {
      id: 'name',
      header: t('directives.units'),
      value: ({ name }) => name,
      detail: ({ until, code, silent, few, before, after }) =>
        dotted(
          (directive.early ? [before] : [before, after]).some((one) => words.bounds(one, figure.unit)) &&
            t('figures.coverage.incomplete'),
          until !== directed.until && t('directives.sharedUntil', { day: showDate(until) }),
          silent && t('relay.silent'),
          code !== undefined && few && !directive.early && t('relay.few'),
        ),
    },
    // A few days' work says nothing about the four weeks that the heading names.
    ...(directive.early ? (['before'] as const) : (['before', 'after'] as const)).map((side) => ({
      id: side,
      header: t(`directives.${side}`, { period: showPeriod(directive[side]) }),
      kind: 'number' as const,
      cell: (row: EffectRow) => (
        <Value
          of={figure}
          amount={row[side]}
          to={withQuery(overviewPaths.figure(figure.id), {
            period: periodText(directive[side]),
            by: directive.by,
            commune: row.code,
          })}
        />
      ),
    })),
  ]
  const unreceived = useUnreceived(directive)
  const outcome = outcomeOf({ directive, effect }, unreceived)
  const judged = !unreceived && (['beyond', 'within'] as const).find((known) => known === others?.rebound?.verdict)
  const aim = t('figures.target', { value: number(effect.target, figure.unit) })
  return (
    <Panel
      title={label(figure.label)}
      aside={!effect.line?.points.some(({ value }) => value !== null) && <small>{aim}</small>}
    >
      <div className={css.prose} data-verdict={outcome}>
        {!directive.early && rows.length > 1 && (
          <>
            <BeforeAndAfter directive={directive} effect={effect} />
            {' · '}
          </>
        )}
        <Outcome directive={directive} effect={effect} />
        {' · '}
        {judged && t(`directives.says.rebound.${others?.rebound?.back ? 'back' : judged}`)}
        {!judged && (
          <Mark
            reasons={[unreceived ? t('relay.unreceived') : verdict(directive, effect, words)]}
            words={t('directives.why')}
          />
        )}
      </div>
      <Box mb="md">
        <EffectLine effect={effect} issued={directive.issued} />
      </Box>
      <Table
        className={css.effects}
        label={label(figure.label)}
        columns={columns}
        rows={rows}
        rowKey={({ name }) => name}
      />
    </Panel>
  )
}

/** The tasks below this table are those of the open copy. */
function Copies({ directive, open, listsTasks }: Props & { open: string; listsTasks: boolean }) {
  const { t } = useFigureWords(directivesTexts)
  const province = useAtProvince()
  const reminds = useRights().may('write') && province && directive.copies.some(({ remindable }) => remindable)
  const remind = useRemind(directive)
  const several = directive.copies.length > 1
  // A single row has no headings in sight, and so nothing to sort by.
  const sorting = several ? ({ sortable: 'asc' } as const) : {}
  const columns: Column<Directive['copies'][number]>[] = [
    { id: 'name', header: t('figures.commune'), value: ({ name }) => name, ...sorting },
    {
      id: 'state',
      header: t('asks.standing'),
      ...sorting,
      value: (copy) =>
        copy.acknowledged_ms !== null
          ? t('directives.acknowledged', { by: copy.acknowledged_by, at: showMoment(copy.acknowledged_ms) })
          : copy.record === ''
            ? t('handback.unconfirmed')
            : t(!province ? 'directives.waiting' : copy.arrived ? 'directives.arrived' : 'directives.onItsWay'),
      detail: ({ reminded_ms: at }) =>
        at !== undefined && !directive.reminded && t('directives.remindedAt', { at: showMoment(at) }),
    },
  ]
  // An office's own tasks are counted where they are listed.
  if (province || several || !listsTasks)
    columns.push({
      id: 'tasks',
      header: t('directives.assigned'),
      value: (copy) =>
        copy.tasks === 0 ? t('directives.noTasks') : t('directives.tasks', { n: copy.tasks, done: copy.done }),
    })
  const reminding: Column<Directive['copies'][number]> = {
    id: 'remind',
    header: t('directives.remind'),
    kind: 'actions',
    cell: ({ remindable, commune, name }) =>
      remindable && (
        <Button
          variant="default"
          size="compact-sm"
          aria-label={t('directives.remindOne', { name })}
          disabled={remind.isPending}
          onClick={() => remind.mutate([commune])}
        >
          {t('directives.remind')}
        </Button>
      ),
  }
  return (
    <Panel title={t('directives.copies')}>
      {remind.isError && <ProblemNote error={remind.error} />}
      <div className={css.scrolls}>
        <Table
          hideHeader={!several}
          exportable={several}
          label={t('directives.copies')}
          columns={reminds ? [...columns, reminding] : columns}
          rows={directive.copies}
          rowKey={({ record, commune }) => record + commune}
          href={({ record }) => (record === '' ? undefined : paths.record(directive.collection, record))}
          rowProps={({ record }) => ({ tone: several && record === open ? 'current' : undefined })}
        />
      </div>
    </Panel>
  )
}
