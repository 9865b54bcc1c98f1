// The province's rules. There they are written, and say who has them; in an office they are read.
import { Button, Menu, TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import type { Rule, RuleKind } from '../api/asks'
import { useApi, useRights } from '../api/queries'
import type { Schema } from '../api/types'
import { Link, paths } from '../app/router'
import css from '../asks/asks.module.css'
import { Badge } from '../asks/parts'
import { useInOffice, useSend } from '../asks/queries'
import { folded } from '../format/fold'
import { officeDay } from '../format/time'
import { useWords } from '../i18n'
import node from '../node/node.module.css'
import { useNow } from '../node/useNow'
import offices from '../offices/offices.module.css'
import { PromisedDates } from '../settings/PromisedDates'
import { ExportTable } from '../sheets/Export'
import { Heading } from '../ui/Heading'
import { ProblemNote } from '../ui/ProblemNote'
import { Reading } from '../ui/Reading'
import { days, describe, kindName, standing } from './describe'
import { EndRule } from './EndRule'
import { RuleForm } from './RuleForm'
import { WhoHas } from './WhoHas'

const tones = { holds: 'ok', coming: 'wait', over: 'plain', withdrawn: 'plain' } as const

export function RulesPage({ schema }: { schema: Schema }) {
  const { t, language } = useWords()
  const api = useApi()
  const now = useNow()
  const inOffice = useInOffice()
  const writes = useRights().may('manage') && !inOffice
  const [form, setForm] = useState<{ kind: RuleKind; old: Rule | null } | null>(null)
  const [find, setFind] = useState('')
  const { data, error } = useQuery({ queryKey: ['records', 'rules'], queryFn: api.rules, enabled: form === null })
  const see = useSend(api.seeRules)
  if (data === undefined || now === null) return error === null ? <Reading /> : <ProblemNote error={error} />
  const collection = schema.collections.find(({ id }) => id === form?.kind.id)
  if (form !== null && collection !== undefined)
    return (
      <RuleForm
        {...form}
        schema={schema}
        collection={collection}
        slips={data.slips}
        now={now}
        close={() => setForm(null)}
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
    .map((row) => ({ ...row, past: tones[row.state] === 'plain' }))
    .filter(({ rule, title, facts, state }) =>
      folded([title, facts, rule.basis, kindName(rule.kind, t), t(`rules.standing.${state}`)].join(' ')).includes(
        folded(find.trim()),
      ),
    )
    .sort((a, b) => Number(a.past) - Number(b.past))
  const heading = t(inOffice ? 'rules.titleOffice' : 'rules.title')
  const table = () => ({
    columns: (['rules.title', 'asks.text', 'rules.basis', 'rules.when', 'asks.standing'] as const).map((key) => ({
      heading: t(key),
    })),
    rows: rows.map(({ rule, kind, title, facts, state }) => [
      title,
      facts,
      rule.basis,
      days(kind, rule, t),
      t(`rules.standing.${state}`),
    ]),
  })
  return (
    <div className={offices.page}>
      <div className={css.head}>
        <div>
          <Heading document={heading}>{heading}</Heading>
          <p className={offices.soft}>{t(inOffice ? 'rules.aboutOffice' : 'rules.about')}</p>
        </div>
        <div className={css.buttons}>
          <TextInput
            size="xs"
            aria-label={t('asks.find')}
            placeholder={t('asks.find')}
            value={find}
            onChange={(e) => setFind(e.currentTarget.value)}
          />
          {rows.length > 0 && <ExportTable title={heading} table={table} />}
          {writes && <NewRule kinds={data.kinds} begin={(kind) => setForm({ kind, old: null })} />}
          {inOffice && data.rules.some(({ unseen }) => unseen) && (
            <Button onClick={() => see.mutate()}>{t('rules.seen')}</Button>
          )}
        </div>
      </div>
      {see.isError && <ProblemNote error={see.error} />}
      {rows.length === 0 && <p>{t(data.rules.length === 0 ? 'rules.none' : 'asks.none')}</p>}
      <table className={node.table} hidden={rows.length === 0}>
        <thead>
          <tr>
            <th scope="col">{t('rules.title')}</th>
            <th scope="col">{t('rules.basis')}</th>
            <th scope="col">{t('rules.when')}</th>
            <th scope="col" colSpan={writes ? 2 : 1}>
              {t(inOffice ? 'rules.here' : 'rules.who')}
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ rule, kind, title, facts, state, past }) => (
            <tr key={rule.id} data-rule={rule.kind} data-state={state}>
              <th scope="row" className={css.said}>
                {title}
                <small>
                  {[kindName(kind.id, t), facts].filter((text) => text !== '' && text !== title).join(' · ')}
                </small>
              </th>
              <td className={css.basis}>
                {rule.basis} <small>{rule.by}</small>
              </td>
              <td className={css.tight}>
                <Badge tone={tones[state]}>{t(`rules.standing.${state}`)}</Badge> <small>{days(kind, rule, t)}</small>
              </td>
              <td className={css.tight}>{inOffice ? <Here rule={rule} /> : <WhoHas rule={rule} title={title} />}</td>
              {writes && (
                <td className={css.tight}>
                  <div className={css.buttons}>
                    <Button variant="default" onClick={() => setForm({ kind, old: rule })}>
                      {t(past ? 'rules.again' : 'rules.edit')}
                    </Button>
                    {state !== 'withdrawn' && (
                      <EndRule rule={rule} title={title} dated={state === 'holds' && !kind.one_day} now={now} />
                    )}
                  </div>
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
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
    </div>
  )
}

function NewRule({ kinds, begin }: { kinds: RuleKind[]; begin: (kind: RuleKind) => void }) {
  const { t } = useWords()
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
      </Menu.Dropdown>
    </Menu>
  )
}

function Here({ rule }: { rule: Rule }) {
  const { t } = useWords()
  return (
    <>
      {rule.unseen && <Badge tone="wait">{t('rules.fresh')}</Badge>}{' '}
      {rule.own.length > 0 && <Link to={paths.list(rule.kind)}>{t('rules.ownHere')}</Link>}
    </>
  )
}
