// A register of the settings that is a list: what the province and the office have added, and who added each.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useApi, useSearchPage } from '../../base/api/queries'
import { useOfficeDay } from '../../base/api/settings'
import type { CollectionProps, Field, Rec, Values } from '../../base/api/types'
import { showCount } from '../../base/format/number'
import { dotted } from '../../base/format/text'
import { showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { findField } from '../../base/schema/fields'
import { valueText } from '../../feature/fields/FieldValue'
import { Card } from '../../base/ui/Page'
import { Pieces } from '../../base/ui/Pieces'
import { Link, navigate, paths } from '../../base/ui/router'
import { Table, type Column } from '../../base/ui/Table'
import { fieldsTexts } from '../../feature/fields/texts'
import { leavePrefill } from '../../feature/record/prefill'
import { recordTexts } from '../../feature/record/texts'
import { CalendarCard } from '../dossiers/reception/calendar/CalendarPage'
import { rulesCalls, type SettingValue } from './calls'
import { describe, standing } from './describe'
import { isRuleKind } from './kinds'
import { rulesPaths } from './paths'
import css from './setting.module.css'
import { rulesTexts } from './texts'
import { useChanging } from './useChanging'
import { useWho } from './useValueWords'

type Entry = Pick<SettingValue, 'by' | 'from' | 'until'> & {
  key: string
  values: Values
  own?: Rec
  overruled?: boolean
}

/** The register's own list has the others, with its search. */
const mostShown = 50

/** A column of texts up to this length keeps each on one line, and leaves its room to longer texts. */
const longestName = 24

const procedures = 'own_procedures'

const explained = ['own_procedures', 'code_items', 'office_days', 'import_words', 'portal_words'] as const

export function Entries(pack: CollectionProps) {
  const { schema, collection } = pack
  const { t, label, language } = useWords(fieldsTexts, recordTexts, rulesTexts)
  const { atServer, mayChange, beginRule } = useChanging(collection)
  const who = useWho()
  const today = useOfficeDay()
  const { entries, kind, total, error } = useEntries(pack, atServer)
  const shown = kind ?? { id: collection.id, fields: [collection.title], one_day: false }
  const said = (entry: Entry) => describe(schema, shown, entry, language, t)
  const change = ({ own, values, from, until }: Entry) => {
    // A procedure that has applied before today gets a new version, so that earlier dossiers keep their terms.
    const isCorrection = collection.id !== procedures || from >= today
    if (own !== undefined && isCorrection) return navigate(paths.edit(collection.id, own.id))
    if (atServer) return beginRule(values)
    // Without a first day, a procedure would change for all past dossiers. A code's days say when it is in use.
    const first = collection.id === 'code_items' || from > today ? from : today
    const days = { TuNgay: first || null, DenNgay: until || null }
    leavePrefill({ collection: collection.id, values: { ...values, ...days, CanCu: null } })
    navigate(paths.new(collection.id))
  }
  const dated = (entry: Entry) => (shown.one_day ? { ...entry, from: '', until: '' } : entry)
  // Only the office enters the other registers, so they have their own columns in place of who set each entry.
  const textOf = (field: Field, { values }: Entry) => valueText(schema, field, values[field.name], language, t)
  const hasNames = (field: Field) => entries?.every((entry) => (textOf(field, entry) ?? '').length <= longestName)
  const ownColumns = [...new Set([collection.title, ...collection.columns])]
    .flatMap((name) => findField(collection, name) ?? [])
    .slice(0, 4)
    .map((field, at, all): Column<Entry> => ({
      id: field.name,
      header: label(field.label),
      value: (entry) => textOf(field, entry),
      ...(field.type === 'list' && { cell: (entry: Entry) => <Pieces text={textOf(field, entry) ?? ''} after=";" /> }),
      ...(at < all.length - 1 && hasNames(field) === true && !all.every(hasNames) && { width: 'fit' }),
    }))
  const ruledColumns: Column<Entry>[] = [
    {
      id: 'name',
      header: t('inForce.what'),
      value: (entry) => dotted(shown.one_day && showDate(entry.from), said(entry).title),
      detail: (entry) => said(entry).facts,
    },
    {
      id: 'who',
      header: t('inForce.who'),
      width: '30%',
      cell: (entry) => <span className={css.who}>{who(dated(entry))}</span>,
      detail: ({ overruled }) => overruled === true && t('inForce.overruled'),
    },
  ]
  const columns: Column<Entry>[] = [
    ...(kind === undefined ? ownColumns : ruledColumns),
    {
      id: 'change',
      header: '',
      kind: 'actions',
      cell: (entry) =>
        mayChange && (
          <Button
            variant="default"
            aria-label={t('inForce.changeOf', { name: said(entry).title })}
            onClick={() => change(entry)}
          >
            {t('inForce.change')}
          </Button>
        ),
    },
  ]
  const add = mayChange && (
    <Button variant="subtle" onClick={() => (atServer ? beginRule({}) : navigate(paths.new(collection.id)))}>
      {t('inForce.add')}
    </Button>
  )
  const whole = collection.place === 'settings' ? rulesPaths.records(collection.id) : paths.list(collection.id)
  return (
    <>
      <Card flush title={t('inForce.value')} aside={add}>
        <Table
          hideHeader={kind !== undefined}
          label={t('inForce.value')}
          columns={columns}
          rows={entries}
          error={error}
          rowKey={({ key }) => key}
          href={({ own }) => own && paths.record(collection.id, own.id)}
          empty={t(`inForce.empty.${explained.find((id) => id === collection.id) ?? 'other'}`)}
        />
      </Card>
      {atServer && collection.id === 'office_days' && <CalendarCard />}
      <div className={css.foot}>
        {atServer ? (
          <Link to={rulesPaths.rules}>{t('inForce.sent')}</Link>
        ) : (
          <Link to={whole}>
            {total > mostShown ? t('inForce.registerOf', { n: showCount(total, language) }) : t('inForce.register')}
          </Link>
        )}
      </div>
    </>
  )
}

/** Reports whether the office has a later version of a procedure that applies by today. */
function isSuperseded({ values, from }: Entry, all: Entry[], today: string): boolean {
  return all.some((other) => other.values['Ma'] === values['Ma'] && from < other.from && other.from <= today)
}

/** The rules that apply or will, and the office's own records. A server lists only the rules that all offices have. */
function useEntries({ collection }: CollectionProps, atServer: boolean) {
  const today = useOfficeDay()
  const api = useApi(rulesCalls)
  const isRuled = isRuleKind(collection.id)
  const rules = useQuery({ queryKey: ['records', 'rules'], queryFn: api.rules, enabled: isRuled })
  const own = useSearchPage(collection.id, { limit: mostShown, sort: collection.sort }, !atServer)
  const kind = rules.data?.kinds.find(({ id }) => id === collection.id)
  const ruled = (rules.data?.rules ?? [])
    .filter((rule) => rule.kind === kind?.id && ['holds', 'coming'].includes(standing(kind, rule, today)))
    .filter(({ everyone }) => everyone || !atServer)
    .toSorted((a, b) => a.from.localeCompare(b.from))
    .map((rule): Entry => {
      const by = rule.from_centre === true ? 'centre' : 'province'
      const { id: key, values, from, until } = rule
      return { key, values, from, until, by, overruled: !atServer && rule.own.length > 0 }
    })
  const text = (value: unknown) => (typeof value === 'string' ? value : '')
  const records = (atServer ? [] : (own.data?.items ?? [])).map((record): Entry => {
    const { id: key, values } = record
    return {
      key,
      values,
      from: text(values['TuNgay'] ?? values['Ngay']),
      until: text(values['DenNgay']),
      by: 'office',
      own: record,
    }
  })
  const current = records.filter((entry) => collection.id !== procedures || !isSuperseded(entry, records, today))
  const isRead = (!isRuled || rules.data !== undefined) && (atServer || own.data !== undefined)
  return {
    kind,
    entries: isRead ? [...ruled, ...current] : undefined,
    total: own.data?.total ?? 0,
    error: rules.error ?? own.error,
  }
}
