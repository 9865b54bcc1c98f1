// The access log: who signed in, who read or exported what, and who was refused.
import { Button, NativeSelect } from '@mantine/core'
import { keepPreviousData, useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useAtProvince, useRights } from '../../../base/api/queries'
import { Link, paths } from '../../../base/ui/router'
import { dotted } from '../../../base/format/text'
import { readDay, showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Tabs } from '../../../base/ui/Tabs'
import { useNow } from '../../../base/api/useNow'
import { useJoined } from '../../../feature/network/useJoined'
import { Chip } from '../../../base/ui/Chip'
import { DateField } from '../../../base/ui/DateField'
import { Note } from '../../../base/ui/Note'
import { Page } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Table, type Column } from '../../../base/ui/Table'
import css from './access.module.css'
import { useAccessColumns } from './columns'
import { type AccessLine, type AccessQuery, accessLogCalls } from './calls'
import { auditLogTexts } from '../auditlog/texts'
import { accessLogTexts } from './texts'

const subjects = ['sign-ins', 'records', 'restricted', 'exports', 'refusals'] as const

/** A commune's list of what needs attention links to some days of its digests. */
function linkedQuery(): AccessQuery {
  const given = new URLSearchParams(location.search)
  if (!given.has('commune')) return {}
  const names = ['commune', 'from', 'to', 'only'] as const
  return names.reduce<AccessQuery>((query, name) => withValue(query, name, given.get(name) ?? ''), { elsewhere: true })
}

export function AccessPage() {
  const { t } = useWords(accessLogTexts, auditLogTexts)
  const api = useApi(accessLogCalls)
  const { may } = useRights()
  const atProvince = useAtProvince()
  const [query, setQuery] = useState(linkedQuery)
  const log = useQuery({
    queryKey: ['access', query],
    queryFn: () => api.accessLog(query),
    placeholderData: keepPreviousData,
    gcTime: 0, // The log has always grown since the last visit, and its new lines would push the old ones down.
  })
  const check = useMutation({ mutationFn: api.checkAccessLog })
  const elsewhere = query.elsewhere === true
  const columns: Column<AccessLine>[] = [
    ...useAccessColumns(),
    useAboutColumn(may('read')),
    { id: 'record', header: t('access.record'), only: 'export', value: (line) => line.record },
    { id: 'machine', header: t('sheets.where'), only: 'export', value: (line) => line.machine },
  ]
  const actions = (
    <>
      <Tabs
        name={t('access.where')}
        options={[false, true]}
        chosen={elsewhere}
        words={(others) => t(others ? (atProvince ? 'access.communes' : 'access.others') : 'access.here')}
        choose={(others) => setQuery(withValue({ ...query, elsewhere: others }, 'commune', ''))}
      />
      {!elsewhere && (
        <Button variant="default" loading={check.isPending} onClick={() => check.mutate()}>
          {t('access.check')}
        </Button>
      )}
    </>
  )
  return (
    <Page
      title={t('settings.access')}
      lead={t(elsewhere ? 'access.othersHint' : 'settings.accessHint')}
      actions={actions}
    >
      {check.isError && <ProblemNote error={check.error} />}
      {check.isSuccess && !elsewhere && <Checked {...check.data} />}
      <Filters query={query} setQuery={setQuery} lines={log.data?.lines ?? []} byCommune={atProvince && elsewhere} />
      <Table
        label={t('settings.access')}
        columns={columns}
        rows={log.data?.lines}
        error={log.error}
        empty={t('access.none')}
        rowKey={(_, index) => index}
        footer={log.data?.more === true && t('access.more')}
        exportable
      />
    </Page>
  )
}

function useAboutColumn(mayRead: boolean): Column<AccessLine> {
  const { t, label } = useWords(accessLogTexts)
  return {
    id: 'about',
    header: t('access.about'),
    value: (line) => dotted(label(line.about), line.code),
    cell: ({ about, code, collection, record, restricted }) => (
      <>
        {mayRead && collection !== undefined && record !== undefined ? (
          <Link to={paths.record(collection, record)}>{dotted(label(about), code)}</Link>
        ) : (
          label(about)
        )}{' '}
        {restricted === true && <Chip tone="wait">{t('access.restricted')}</Chip>}
      </>
    ),
  }
}

function Checked({ lines, findings }: { lines: number; findings: AccessLine['what'][] }) {
  const { t, label } = useWords(accessLogTexts)
  if (findings.length === 0) return <Note tone="plain" alert title={t('access.intact', { n: lines })} />
  return (
    <Note tone="bad" alert title={t('access.tampered')}>
      {findings.map(label).join(' ')}
    </Note>
  )
}

/** The query with one filter set, or without it if the value is empty. */
function withValue(query: AccessQuery, name: keyof AccessQuery, value: string): AccessQuery {
  return Object.fromEntries(Object.entries({ ...query, [name]: value }).filter(([, given]) => given !== ''))
}

type FiltersProps = {
  query: AccessQuery
  setQuery: (query: AccessQuery) => void
  lines: AccessLine[]
  byCommune: boolean
}

function Filters({ query, setQuery, lines, byCommune }: FiltersProps) {
  const { t } = useWords(accessLogTexts)
  const now = useNow()
  const communes = useJoined(byCommune).data ?? []
  const [typed, setTyped] = useState({ from: showDate(query.from ?? ''), to: showDate(query.to ?? '') })
  const officers = new Map(lines.flatMap(({ officer, name }) => (officer ? [[officer, name ?? officer] as const] : [])))
  if (query.officer !== undefined && !officers.has(query.officer)) officers.set(query.officer, query.officer)
  const select = (name: 'only' | 'officer' | 'commune', options: (readonly [string, string])[]) => (
    <NativeSelect
      label={t(`access.filter.${name}`)}
      value={query[name] ?? ''}
      onChange={(event) => setQuery(withValue(query, name, event.currentTarget.value))}
      data={[['', t('access.all')] as const, ...options].map(([value, label]) => ({ value, label }))}
    />
  )
  const day = (name: 'from' | 'to') => (
    <DateField
      label={t(`access.filter.${name}`)}
      typed={typed[name]}
      onType={(text) => {
        setTyped({ ...typed, [name]: text })
        setQuery(withValue(query, name, (now === null ? null : readDay(text, now)) ?? ''))
      }}
    />
  )
  return (
    <div className={css.filters}>
      {byCommune &&
        select(
          'commune',
          communes.map(({ code, name }) => [code, name]),
        )}
      {select(
        'only',
        subjects.map((subject) => [subject, t(`access.only.${subject}`)]),
      )}
      {select('officer', [...officers])}
      {day('from')}
      {day('to')}
    </div>
  )
}
