// An office's own place on the roadmap, and its word on what has come in a wave.
import { TextInput } from '@mantine/core'
import { useApi } from '../../base/api/queries'
import { useKeptText } from '../../base/drafts/useKeptDraft'
import { Link } from '../../base/ui/router'
import { useOfficeAsks, useSend } from '../requests/queries'
import { showCount } from '../../base/format/number'
import { showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import offices from '../monitor/offices.module.css'
import { Form } from '../../base/ui/Form'
import { Card, Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { Table, type Column } from '../../base/ui/Table'
import css from './roadmap.module.css'
import { bounds, checkOf, titleOf } from './words'
import { type Lack, type OfficeNews, type PhaseCheck, roadmapCalls } from './calls'
import { roadmapTexts } from './texts'

/** `later` has the menu's entries that wait for a later phase. */
export function OfficeRoadmap({ later }: { later: { to: string; label: string }[] }) {
  const { t, label } = useWords(roadmapTexts)
  const { data, error, isLoading } = useOfficeAsks()
  if (isLoading) return <Reading />
  const road = data?.roadmap
  const lacks = (road?.lacks ?? []).flatMap((lack) => {
    const check = checkOf(road?.phases ?? [], lack)
    return check === undefined ? [] : [{ ...lack, check }]
  })
  return (
    <Page title={t('roadmap.title')}>
      {error !== null ? <ProblemNote error={error} /> : road === undefined && <p>{t('roadmap.unplaced')}</p>}
      <ol className={css.phases}>
        {road?.phases.map((phase, i) => (
          <li key={i} aria-current={road.phase === i + 1 && 'step'}>
            <h2>{`${i + 1} · ${label(phase.label)}`}</h2>
            {road.phase === i + 1 && (
              <small>
                {[t('roadmap.here'), road.since === '' ? '' : t('roadmap.since', { day: showDate(road.since) })].join(
                  ' ',
                )}
              </small>
            )}
          </li>
        ))}
      </ol>
      {road !== undefined && road.news.length > 0 && (
        <Card title={t('roadmap.news')}>
          <p className={offices.soft}>{t('roadmap.newsHint')}</p>
          {road.news.map((news) => (
            <News key={news.id} news={news} />
          ))}
        </Card>
      )}
      <Checks title={t('roadmap.lacks')} rows={lacks.filter(({ value }) => value !== null)} />
      <Checks title={t('roadmap.unmeasured')} rows={lacks.filter(({ value }) => value === null)} />
      {later.length > 0 && (
        <p className={css.later}>
          {t('roadmap.later')}
          {later.map((page) => (
            <Link key={page.to} to={page.to}>
              {page.label}
            </Link>
          ))}
        </p>
      )}
    </Page>
  )
}

type Row = Omit<Lack, 'check'> & { check: PhaseCheck }

/** The label of any other check says what is counted. */
const measures = ['machines', 'trained', 'power_cuts', 'disk_full', 'contact_weeks', 'backup_days'] as const

function Checks({ title, rows }: { title: string; rows: Row[] }) {
  const { t, label, language } = useWords(roadmapTexts)
  if (rows.length === 0) return null
  const withUnit = (amount: string, { measure }: PhaseCheck) => {
    const known = measures.find((one) => one === measure)
    return known === undefined ? amount : t(`roadmap.unit.${known}`, { amount })
  }
  const columns: Column<Row>[] = [
    { id: 'check', header: t('progress.what'), width: '42%', value: ({ check }) => label(check.label) },
    {
      id: 'value',
      header: t('roadmap.measured'),
      width: '18%',
      value: ({ value, check }) => (value === null ? '–' : withUnit(showCount(value, language), check)),
    },
    {
      id: 'bounds',
      header: t('roadmap.bounds'),
      width: '20%',
      value: ({ check }) => withUnit(bounds(check, t), check),
    },
    {
      id: 'since',
      header: t('roadmap.sinceWhen'),
      value: ({ since }) => showDate(since),
    },
  ]
  return (
    <Card flush title={title}>
      <Table label={title} columns={columns} rows={rows} rowKey={({ check }) => check.id} />
    </Card>
  )
}

function News({ news }: { news: OfficeNews }) {
  const { t } = useWords(roadmapTexts)
  const api = useApi(roadmapCalls)
  const [text, setText, draft] = useKeptText({ name: `trouble.${news.id}`, title: t('roadmap.tell') })
  const tell = useSend((words: string) => api.tellTrouble(news.id, words), draft.discard)
  const told = news.trouble !== ''
  return (
    <Form
      inline
      mutation={tell}
      draft={draft}
      disabled={!told && text.trim() === ''}
      submitLabel={t(told ? 'roadmap.fine' : 'roadmap.tell')}
      submitProps={{ variant: 'default' }}
      onSubmit={() => tell.mutate(told ? '' : text)}
    >
      <b>{titleOf(news, t)}</b>
      {told ? (
        t('roadmap.told', { text: news.trouble })
      ) : (
        <TextInput
          flex={1}
          maxLength={300}
          aria-label={t('roadmap.trouble')}
          placeholder={t('roadmap.trouble')}
          value={text}
          onChange={(e) => setText(e.currentTarget.value)}
        />
      )}
    </Form>
  )
}
