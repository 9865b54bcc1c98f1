// A directive: what was ordered, who has it, its tasks, and its figures before and after.
import { Button, Modal } from '@mantine/core'
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import type { Comparison, Directive, DirectiveStep, Effect } from '../api/figures'
import { useApi, useRights } from '../api/queries'
import type { Collection, Schema } from '../api/types'
import { useNotice } from '../app/notices'
import { Link, paths } from '../app/router'
import { showDate, showMoment } from '../format/time'
import { Value } from '../kpi/Cards'
import css from '../kpi/kpi.module.css'
import { periodText, showPeriod } from '../kpi/periods'
import { useAtProvince, useDirectives, useFigures, withQuery } from '../kpi/queries'
import { ReachLine } from '../kpi/Reach'
import { Awaited, Panel, Sheet } from '../kpi/Sheet'
import { useFigureWords } from '../kpi/words'
import { Links } from '../record/Links'
import dialog from '../ui/dialog.module.css'
import { ProblemNote } from '../ui/ProblemNote'
import { verdict } from './verdict'

type Props = { directive: Directive }

export function DirectivePage({ schema, collection, id }: { schema: Schema; collection: Collection; id: string }) {
  const { t, label } = useFigureWords()
  const found = useFigures(['directive', id], (api) => api.directive(id))
  const directive = found.data
  const units = directive?.units.map((unit) => label(unit.label)).join(', ')
  return (
    <Sheet title={label(collection.label)} tools={directive && <Steps directive={directive} />}>
      <Awaited query={found} />
      {directive && (
        <>
          <div className={`${css.panel} ${css.prose}`}>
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
            {directive.withdrawn !== '' && (
              <b data-tone="poor">{t('directives.withdrawn', { day: showDate(directive.withdrawn) })}</b>
            )}
          </div>
          <ReachLine reach={directive.reach} />
          {directive.effects.map((effect) => (
            <EffectPanel key={effect.figure.id} directive={directive} effect={effect} />
          ))}
          <Copies directive={directive} open={id} />
          <Links schema={schema} collection={collection} record={{ id }} />
        </>
      )}
    </Sheet>
  )
}

function Steps({ directive }: Props) {
  const { t } = useFigureWords()
  const api = useApi()
  const client = useQueryClient()
  const notice = useNotice()
  const province = useAtProvince()
  const writes = useRights().may('write')
  const own = useDirectives(0).data?.may_issue === true && province === (directive.collection === 'province_directives')
  const [asking, setAsking] = useState(false)
  const step = useMutation({
    mutationFn: (name: DirectiveStep) => api.stepDirective(directive.id, name),
    onSuccess: (_, name) => {
      notice(`${t(`directives.${name}`)}.`, t('directives.travels'))
      return client.invalidateQueries({ queryKey: ['kpis'] })
    },
    onSettled: () => setAsking(false),
  })
  const button = (name: DirectiveStep) => (
    <Button disabled={step.isPending} onClick={() => step.mutate(name)}>
      {t(`directives.${name}`)}
    </Button>
  )
  if (directive.withdrawn !== '') return null
  return (
    <>
      {step.isError && <ProblemNote error={step.error} />}
      {!province && writes && directive.copies[0]?.acknowledged_ms === null && button('acknowledge')}
      {province && own && !directive.early && directive.effects.some(({ others }) => others) && button('share')}
      {own && (
        <Button variant="default" onClick={() => setAsking(true)}>
          {t('directives.withdraw')}
        </Button>
      )}
      <Modal
        opened={asking}
        onClose={() => setAsking(false)}
        title={t('directives.withdrawAsk')}
        withCloseButton={false}
      >
        <div className={dialog.buttons}>
          {button('withdraw')}
          <Button variant="default" data-autofocus onClick={() => setAsking(false)}>
            {t('app.close')}
          </Button>
        </div>
      </Modal>
    </>
  )
}

function EffectPanel({ directive, effect }: Props & { effect: Effect }) {
  const words = useFigureWords()
  const { t, label, number } = words
  const { figure, baseline, directed, others } = effect
  const row = (name: string, { before, after, until }: Comparison) => (
    <tr>
      <th scope="row">
        {name}
        {until !== directed.until && <small>{t('directives.sharedUntil', { day: showDate(until) })}</small>}
      </th>
      {[before, after].map((amount, i) => (
        <td key={i} className={css.number}>
          <Value of={figure} amount={amount} />
        </td>
      ))}
    </tr>
  )
  const aim = t('directives.aim', {
    baseline: baseline === null ? t('kpi.none') : number(baseline, figure.unit),
    target: number(effect.target, figure.unit),
  })
  return (
    <Panel title={label(figure.label)} aside={<small>{aim}</small>}>
      <table className={css.table}>
        <thead>
          <tr>
            <th scope="col">{t('directives.units')}</th>
            {(['before', 'after'] as const).map((side) => (
              <th key={side} scope="col" className={css.number}>
                <Link
                  to={withQuery(paths.figure(figure.id), { period: periodText(directive[side]), by: directive.by })}
                >
                  {t(`directives.${side}`, { period: showPeriod(directive[side]) })}
                </Link>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {row(t('directives.directed', { n: directed.units }), directed)}
          {others && row(t('directives.others', { n: others.units }), others)}
        </tbody>
      </table>
      <p className={css.prose} data-verdict>
        {verdict(directive, effect, words)}
      </p>
    </Panel>
  )
}

/** The tasks below this table are those of the open copy. */
function Copies({ directive, open }: Props & { open: string }) {
  const { t } = useFigureWords()
  const province = useAtProvince()
  return (
    <Panel title={t('directives.copies')}>
      <div className={css.scrolls}>
        <table className={css.table}>
          <tbody>
            {directive.copies.map((copy) => (
              <tr key={copy.record} aria-current={directive.copies.length > 1 && copy.record === open}>
                <th scope="row">
                  <Link to={paths.record(directive.collection, copy.record)}>{copy.name}</Link>
                </th>
                <td>
                  {copy.acknowledged_ms !== null
                    ? t('directives.acknowledged', { by: copy.acknowledged_by, at: showMoment(copy.acknowledged_ms) })
                    : t(copy.arrived || !province ? 'directives.arrived' : 'directives.onItsWay')}
                </td>
                <td className={css.number}>{t('directives.tasks', { n: copy.tasks, done: copy.done })}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </Panel>
  )
}
