// The province's rules. There they are written, and say who has them; in an office they are read.
import { Button, Menu } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useSearch } from 'wouter'
import { useApi, useRights } from '../../base/api/queries'
import type { Schema } from '../../base/api/types'
import { Link, navigate, paths } from '../../base/ui/router'
import { useInOffice, useSend } from '../../server/requests/queries'
import { folded } from '../../base/format/fold'
import { dotted } from '../../base/format/text'
import { officeDay } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { useNow } from '../../base/api/useNow'
import { PromisedDates } from './PromisedDates'
import { Chip } from '../../base/ui/Chip'
import { Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { Table, type Column } from '../../base/ui/Table'
import { FilterInput } from '../../base/ui/FilterInput'
import { ConfirmYear, YearReminder } from './ConfirmYear'
import { days, describe, standing } from './describe'
import { kindName } from './kinds'
import { EndRule } from './EndRule'
import { unchanged, useInForce } from './inForce'
import { takePrefill } from '../../feature/record/prefill'
import { RuleForm } from './RuleForm'
import css from './setting.module.css'
import { WhoHas } from './WhoHas'
import { type Rule, type RuleKind, rulesCalls } from './calls'
import { fieldsTexts } from '../../feature/fields/texts'
import { recordTexts } from '../../feature/record/texts'
import { asksTexts } from '../../server/requests/texts'
import { directivesTexts } from '../directives/texts'
import { rulesTexts } from './texts'

const tones = { holds: 'ok', coming: 'wait', over: 'plain', withdrawn: 'plain' } as const

export function RulesPage({ schema }: { schema: Schema }) {
  const { t, language } = useWords(fieldsTexts, recordTexts, asksTexts, directivesTexts, rulesTexts)
  const api = useApi(rulesCalls)
  const now = useNow()
  const inOffice = useInOffice()
  const manages = useRights().may('manage')
  const writes = manages && !inOffice
  const [chosen, setForm] = useState<{ kind: RuleKind; old: Rule | null } | null>(null)
  const asked = new URLSearchParams(useSearch()).get('kind')
  const [prefill] = useState(() => takePrefill(asked ?? ''))
  const inForce = useInForce(writes)
  const [calendar, setCalendar] = useState<{ year: number | null } | null>(null)
  const [find, setFind] = useState('')
  const { data, error } = useQuery({ queryKey: ['records', 'rules'], queryFn: api.rules, enabled: chosen === null })
  const see = useSend(api.seeRules)
  if (data === undefined || now === null) return error === null ? <Reading /> : <ProblemNote error={error} />
  if (calendar !== null) return <ConfirmYear {...calendar} close={() => setCalendar(null)} />
  const askedKind = data.kinds.find(({ id }) => writes && id === asked)
  const form = askedKind === undefined ? chosen : { kind: askedKind, old: null }
  const collection = schema.collections.find(({ id }) => id === form?.kind.id)
  if (form !== null && inForce.isPending) return <Reading />
  if (form !== null && collection !== undefined)
    return (
      <RuleForm
        {...form}
        schema={schema}
        collection={collection}
        initial={{ ...unchanged(collection, inForce.data), ...(askedKind && prefill?.values) }}
        slips={data.slips}
        now={now}
        close={() => (askedKind ? navigate(paths.setting(askedKind.id), { unguarded: true }) : setForm(null))}
      />
    )
  const rows = data.rules
    .flatMap((rule) =>
      data.kinds
        .filter(({ id }) => id === rule.kind)
        .map((kind) => ({
          rule,
          kind,
          state: standing(kind, rule, officeDay(now)),
          ...describe(schema, kind, rule, language, t),
        })),
    )
    .map((row) => ({ ...row, past: tones[row.state] === 'plain', day: row.kind.one_day ? row.rule.from : '' }))
    .filter(({ rule, title, facts, state }) =>
      folded([title, facts, rule.basis, kindName(rule.kind, t), t(`rules.standing.${state}`)].join(' ')).includes(
        folded(find.trim()),
      ),
    )
    .sort((a, b) => Number(a.past) - Number(b.past) || a.day.localeCompare(b.day))
  const heading = t(inOffice ? 'rules.titleOffice' : 'rules.title')
  type Row = (typeof rows)[number]
  const buttons = ({ rule, kind, title, facts, state, past }: Row) => (
    <>
      <Button variant="default" onClick={() => setForm({ kind, old: rule })}>
        {t(past ? 'rules.again' : 'rules.edit')}
      </Button>
      {state !== 'withdrawn' && (
        <EndRule rule={rule} title={title} facts={facts} dated={state === 'holds' && !kind.one_day} now={now} />
      )}
    </>
  )
  const columns: Column<Row>[] = [
    {
      id: 'title',
      header: t('rules.title'),
      value: ({ title }) => title,
      cell: ({ title, facts }) => (
        <>
          <span>{title}</span> <span className={css.ruleFacts}>{facts}</span>
        </>
      ),
      detail: ({ kind, title }) => title !== kindName(kind.id, t) && kindName(kind.id, t),
    },
    { id: 'facts', header: t('asks.text'), only: 'export', value: ({ facts }) => facts },
    {
      id: 'basis',
      header: t('rules.basis'),
      width: '24%',
      value: ({ rule }) => rule.basis,
      detail: ({ rule }) => dotted(rule.by, rule.from_centre && t('relay.origin')),
    },
    { id: 'days', header: t('rules.when'), width: 'fit', value: ({ kind, rule }) => days(kind, rule, t) },
    {
      id: 'state',
      header: t('asks.standing'),
      kind: 'badge',
      value: ({ state }) => t(`rules.standing.${state}`),
      cell: ({ state }) => <Chip tone={tones[state]}>{t(`rules.standing.${state}`)}</Chip>,
    },
    {
      id: 'who',
      header: t(inOffice ? 'rules.here' : 'rules.who'),
      width: 'fit',
      cell: ({ rule, title }) => (inOffice ? <Here rule={rule} /> : <WhoHas rule={rule} title={title} />),
    },
    ...(writes ? [{ id: 'actions', header: '', kind: 'actions' as const, cell: buttons }] : []),
  ]
  const actions = (
    <>
      <FilterInput label={t('asks.find')} value={find} onChange={setFind} />
      {manages && (
        <Button variant="subtle" component={Link} to={paths.setting('terms')}>
          {t('inForce.value')}
        </Button>
      )}
      {writes && (
        <NewRule
          kinds={data.kinds}
          begin={(kind) => setForm({ kind, old: null })}
          beginYear={() => setCalendar({ year: null })}
        />
      )}
      {inOffice && data.rules.some(({ unseen }) => unseen) && (
        <Button onClick={() => see.mutate()}>{t('rules.seen')}</Button>
      )}
    </>
  )
  return (
    <Page title={heading} caption={t(inOffice ? 'rules.aboutOffice' : 'rules.about')} actions={actions} width="full">
      {writes && <YearReminder begin={(year) => setCalendar({ year })} />}
      {inOffice &&
        rows
          .filter(({ kind, past }) => kind.one_day && !past)
          .map(({ rule, kind, title }) => (
            <PromisedDates
              key={rule.id}
              name={`${title}, ${days(kind, rule, t)}`}
              day={{ id: rule.record, version: rule.id, values: rule.values }}
            />
          ))}
      <Table
        exportable
        label={heading}
        columns={columns}
        rows={rows}
        error={see.error}
        empty={t(data.rules.length === 0 ? 'rules.none' : 'asks.none')}
        rowKey={({ rule }) => rule.id}
        rowProps={({ rule, state }) => ({ 'data-rule': rule.kind, 'data-state': state })}
      />
    </Page>
  )
}

type NewRuleProps = { kinds: RuleKind[]; begin: (kind: RuleKind) => void; beginYear: () => void }

function NewRule({ kinds, begin, beginYear }: NewRuleProps) {
  const { t } = useWords(rulesTexts)
  return (
    <Menu position="bottom-end">
      <Menu.Target>
        <Button>{t('rules.new')}</Button>
      </Menu.Target>
      <Menu.Dropdown>
        {kinds.map((kind) => (
          <Menu.Item key={kind.id} onClick={() => begin(kind)}>
            {kindName(kind.id, t)}
          </Menu.Item>
        ))}
        <Menu.Item onClick={beginYear}>{t('rules.year.title')}</Menu.Item>
      </Menu.Dropdown>
    </Menu>
  )
}

function Here({ rule }: { rule: Rule }) {
  const { t } = useWords(rulesTexts)
  return (
    <>
      {rule.unseen && <Chip tone="wait">{t('rules.fresh')}</Chip>}{' '}
      {rule.own.length > 0 && <Link to={paths.list(rule.kind)}>{t('rules.ownHere')}</Link>}
    </>
  )
}
