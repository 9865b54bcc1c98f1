// A province's or the centre's own machines, and the steps for when some or all of them are gone. Those that fit how
// things stand are open.
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import type { components } from '../../base/api/schema'
import { Link, paths } from '../../base/ui/router'
import { pick, useWords, type Translate } from '../../base/i18n'
import { Part } from '../../base/ui/Part'
import { Chip } from '../../base/ui/Chip'
import { Note } from '../../base/ui/Note'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { Table, type Column } from '../../base/ui/Table'
import { useAtCentre } from '../../feature/network/level'
import css from './members.module.css'
import { membersCalls } from './calls'
import { membersFirstTexts } from './texts.first'
import { membersTexts } from './texts'

type Members = components['schemas']['ProvinceMembers']

const lookMs = 3_000

const groupTones = {
  alone: 'plain',
  whole: 'plain',
  changing: 'wait',
  short: 'wait',
  full: 'bad',
  lost: 'bad',
  removed: 'bad',
} as const
const tones = {
  leads: 'ok',
  serves: 'ok',
  waits: 'wait',
  filling: 'wait',
  joins: 'wait',
  leaves: 'wait',
  full: 'bad',
  away: 'bad',
} as const

export function MembersPage() {
  const { t } = useWords(membersFirstTexts)
  const api = useApi(membersCalls)
  const members = useQuery({ queryKey: ['province', 'members'], queryFn: api.provinceMembers, refetchInterval: lookMs })
  return (
    <Part title={t('settings.members')} hint={t('settings.membersHint')}>
      {members.isError && <ProblemNote error={members.error} />}
      {members.isPending && <Reading />}
      {members.data !== undefined && <Standing all={members.data} />}
    </Part>
  )
}

function Standing({ all }: { all: Members }) {
  const { t, language } = useWords(membersTexts)
  const level = useAtCentre() ? 'centre' : 'province'
  const programs = new Set(all.members.map(({ program }) => program).filter((program) => program !== ''))
  const columns: Column<Members['members'][number]>[] = [
    {
      id: 'name',
      header: t('members.machine'),
      value: ({ name }) => name,
      detail: ({ here, address }) => (here ? `${address}, ${t('members.here')}` : address),
    },
    {
      id: 'state',
      header: t('members.state'),
      kind: 'badge',
      cell: ({ state }) => <Chip tone={tones[state]}>{t(`members.states.${state}`)}</Chip>,
    },
    { id: 'lines', header: t('members.lines'), value: ({ state, lines }) => (state === 'away' ? null : lines) },
    { id: 'program', header: t('members.program'), value: ({ program }) => program },
  ]
  return (
    <>
      <Note tone={groupTones[all.state]} title={t(`members.group.${all.state}`)}>
        {all.spare === 0 && (all.state === 'whole' || all.state === 'short') && <span>{t('members.last')}</span>}
        {programs.size > 1 && <span>{t('members.differ')}</span>}
      </Note>
      {all.centre !== null && all.state !== 'lost' && all.state !== 'removed' && (
        <Note tone="wait">
          <span>
            {pick(all.centre, language)} <Link to={paths.setting('centre')}>{t('members.toCentre')}</Link>
          </span>
        </Note>
      )}
      <Table label={t('settings.members')} columns={columns} rows={all.members} rowKey={({ device }) => device} />
      {guides(all, level, t).map(({ title, fits, steps }) => (
        <details key={title} className={css.guide} open={fits}>
          <summary>{title}</summary>
          <ol>
            {steps.map(([text, command]) => (
              <li key={text}>
                {text}
                {command !== undefined && <code>{`vungxa ${command}`}</code>}
              </li>
            ))}
          </ol>
        </details>
      ))}
    </>
  )
}

/** A path as one word of a shell. */
const quoted = (path: string) => (/^[\w/.:\\-]+$/.test(path) ? path : `'${path.replaceAll("'", `'\\''`)}'`)

type Guide = { title: string; fits: boolean; steps: [text: string, command?: string][] }

function guides(
  { state, dir, members }: Members,
  level: 'centre' | 'province',
  t: Translate<typeof membersTexts>,
): Guide[] {
  const here = `--dir ${quoted(dir)}`
  const there = `--dir ${t('members.folder')}`
  const away = members.find((m) => m.state === 'away')
  const all: Guide[] = [
    {
      title: t('members.add.title'),
      fits: state !== 'lost' && state !== 'short' && state !== 'full' && members.length < 3,
      steps: [
        [t('members.add.code'), `${level} member add ${here}`],
        [t('members.add.join'), `${level} member join ${t('members.code')} ${there} --machine ${t('members.name')}`],
        [t('members.add.run'), `run ${there}`],
        [t('members.add.password')],
      ],
    },
    {
      title: t('members.replace.title'),
      fits: state === 'short',
      steps: [
        [t('members.replace.back')],
        [
          t('members.replace.remove', { name: away?.name ?? t('members.it') }),
          `${level} member remove ${away?.device ?? t('members.name')} ${here}`,
        ],
      ],
    },
    {
      title: t('members.recover.title'),
      fits: state === 'lost',
      steps: [
        [t('members.recover.back')],
        [t('members.recover.off')],
        [t('members.recover.alone'), `${level} member recover --yes ${here}`],
        [t('members.recover.again')],
        [t('members.since')],
      ],
    },
    {
      title: t('members.restore.title'),
      fits: false,
      steps: [
        [t('members.restore.from'), `restore --from ${t('members.backups')} --identity ${t('members.key')} ${there}`],
        [t('members.restore.run'), `run ${there}`],
        [t('members.restore.alone'), `${level} member recover --yes ${there}`],
        [t('members.since')],
      ],
    },
  ]
  return state === 'removed' ? [] : [...all.filter(({ fits }) => fits), ...all.filter(({ fits }) => !fits)]
}
