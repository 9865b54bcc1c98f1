// Directives as rows, each with its figure before and after.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { dotted, shortened } from '../../base/format/text'
import { showDate } from '../../base/format/time'
import { Chip } from '../../base/ui/Chip'
import { Link, paths } from '../../base/ui/router'
import { Table, type Column } from '../../base/ui/Table'
import { useAtCentre } from '../../feature/network/level'
import { showPeriod } from '../overview/periods'
import { Panel, Sheet } from '../overview/Sheet'
import { useFigureWords } from '../overview/words'
import { todayTexts } from '../dossiers/reception/today/texts'
import { useAwaitedDirectives } from './awaited'
import { IssueButton } from './IssueDialog'
import { BeforeAndAfter, Outcome } from './Outcome'
import type { Directive } from './calls'
import { directivesPaths } from './paths'
import { useDirectives } from './queries'
import { directivesFirstTexts } from './texts.first'
import { directivesTexts } from './texts'

const page = 25

export function DirectivesPage() {
  const { t } = useFigureWords(directivesFirstTexts, todayTexts)
  const [limit, setLimit] = useState(page)
  const more = useDirectives(limit).data?.directives.length === limit
  return (
    <Sheet title={t('directives.title')} tools={<IssueButton question={{}} />}>
      <DirectiveList limit={limit} />
      {more && (
        <Button variant="default" onClick={() => setLimit(limit + page)}>
          {t('today.more')}
        </Button>
      )}
    </Sheet>
  )
}

const latest = 3

/** It leaves out those that await her answer, if they are `queued` in her own work. */
export function LatestDirectives({ queued = false }: { queued?: boolean }) {
  const { t } = useFigureWords(directivesTexts)
  const all = useDirectives(latest).data?.directives ?? []
  const awaited = useAwaitedDirectives().data?.directives ?? []
  const isShown = ({ id }: Directive) => !(queued && awaited.some((one) => one.id === id))
  if (all.length > 0 && !all.some(isShown)) return null
  return (
    <Panel
      title={t('directives.results')}
      aside={<Link to={directivesPaths.directives}>{t('figures.everyRegister')}</Link>}
    >
      <DirectiveList limit={latest} only={isShown} brief />
    </Panel>
  )
}

const longestBrief = 64

type ListProps = { limit: number; only?: (directive: Directive) => boolean; brief?: boolean }

/** A `brief` row suits a narrow column, and tells the rest when it is pointed at. */
export function DirectiveList({ limit, only = () => true, brief = false }: ListProps) {
  const { t, label, amount } = useFigureWords(directivesTexts)
  const list = useDirectives(limit)
  const facts = ({ copies, from_centre: fromCentre, issued }: Directive) => {
    const sum = (of: 'tasks' | 'done') => copies.reduce((total, copy) => total + copy[of], 0)
    return dotted(
      fromCentre && t('relay.origin'),
      t('directives.issuedOn', { day: showDate(issued) }),
      sum('tasks') > 0 && t('directives.tasks', { n: sum('tasks'), done: sum('done') }),
    )
  }
  const measured = ({ effects: [effect] }: Directive) =>
    effect && t('directives.measured', { name: label(effect.figure.label) })
  const periods = ({ effects: [effect], early, before, after }: Directive) =>
    effect && (early ? [before] : [before, after]).map(showPeriod).join(' → ')
  const elsewhere = ({ effects: [effect], early }: Directive) =>
    !early &&
    effect?.others &&
    t('directives.elsewhere', {
      moved: [effect.others.before, effect.others.after].map((one) => amount(one, effect.figure.unit)).join(' → '),
    })
  const columns: Column<Directive>[] = [
    {
      id: 'text',
      header: t('directives.text'),
      cell: (one) => (
        <span title={dotted(one.text, facts(one))}>{brief ? shortened(one.text, longestBrief) : one.text}</span>
      ),
      detail: (one) => !brief && dotted(one.effects[0] && label(one.effects[0].figure.label), facts(one)),
    },
    {
      id: 'moved',
      header: t('directives.beforeAndAfter'),
      kind: 'number',
      width: 'fit',
      cell: (one) =>
        one.effects[0] && (
          <span title={dotted(`${measured(one)} ${periods(one)}`, elsewhere(one))}>
            <BeforeAndAfter directive={one} effect={one.effects[0]} />
          </span>
        ),
      detail: (one) => (brief ? <State directive={one} /> : elsewhere(one)),
    },
    {
      id: 'outcome',
      header: t('asks.standing'),
      kind: 'badge',
      width: '11em',
      cell: (one) => <State directive={one} />,
    },
  ]
  const hasFigures = list.data?.directives.some(({ effects }) => effects.length > 0) ?? true
  return (
    <Table
      hideHeader={brief}
      label={t('directives.results')}
      columns={brief ? columns.slice(0, 2) : columns.filter(({ id }) => hasFigures || id !== 'moved')}
      rows={list.data?.directives.filter(only)}
      error={list.error}
      empty={t('directives.none')}
      rowKey={({ id }) => id}
      href={({ collection, id }) => paths.record(collection, id)}
    />
  )
}

/** A directive that hasn't been acknowledged says that before its outcome. */
function State({ directive }: { directive: Directive }) {
  const { t } = useFigureWords(directivesTexts)
  const atCentre = useAtCentre()
  const { copies, withdrawn, effects, reminded, deadline } = directive
  if (withdrawn) return <span title={showDate(withdrawn)}>{t('directives.outcome.withdrawn')}</span>
  if (reminded) return <Chip tone="bad">{t('directives.reminded')}</Chip>
  // A copy without a record is a restored server's guess: the directive may never have gone to that commune.
  const waiting =
    !atCentre && directive.collection === 'province_directives'
      ? copies.filter((copy) => copy.record !== '' && copy.acknowledged_ms === null).length
      : 0
  if (waiting > 0)
    return (
      <Chip tone="wait">{copies.length > 1 ? t('directives.waitingAt', { n: waiting }) : t('directives.waiting')}</Chip>
    )
  if (effects[0] === undefined) return <span>{t('directives.dueOn', { day: showDate(deadline) })}</span>
  return <Outcome directive={directive} effect={effects[0]} />
}
