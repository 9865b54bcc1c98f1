// What the office is set up with. Each part says in a sentence what it is for.
import { SwitchesPage } from '../ai/SwitchesPage'
import { useNode, useRights, useSearchPage } from '../api/queries'
import type { ReactNode } from 'react'
import type { Collection, Schema } from '../api/types'
import { Link, navigate, paths } from '../app/router'
import shell from '../app/shell.module.css'
import { useShortcuts } from '../app/shortcuts'
import { SendPage } from '../centre/SendPage'
import { useAtCentre } from '../centre/level'
import { useWords } from '../i18n'
import { AlarmsPage } from '../offices/AlarmsPage'
import { SitesPage } from '../offices/Sites'
import { OrderPage } from '../portal/OrderPage'
import { SubmissionsPage } from '../submit/SubmissionsPage'
import { ApiPage } from '../programs/ApiPage'
import { TokensPage } from '../programs/TokensPage'
import { Heading } from '../ui/Heading'
import { Note } from '../ui/Note'
import { SourceMark } from '../ui/SourceMark'
import { JoinPage } from '../province/JoinPage'
import { LostPage } from '../province/LostPage'
import { MembersPage } from '../province/MembersPage'
import { ActsPage } from './ActsPage'
import { BackupPage } from './BackupPage'
import { CalendarPage } from './CalendarPage'
import { KeysPage, MachinesPage } from './MachinesPage'
import { OfficersPage } from './OfficersPage'
import { UpdatePage } from './UpdatePage'
import css from './settings.module.css'

export function SettingsPage({ schema, part }: { schema: Schema; part: string | undefined }) {
  const { t } = useWords()
  const { may } = useRights()
  useShortcuts(part === undefined ? {} : { Escape: () => navigate(paths.settings) })
  if (!may('manage')) return <Note tone="plain">{t('problem.forbidden')}</Note>
  const Part = parts.find((known) => known.part === part)?.page
  return Part === undefined ? <Index schema={schema} /> : <Part schema={schema} />
}

const parts = [
  { part: 'officers', page: OfficersPage },
  { part: 'machines', page: MachinesPage },
  { part: 'calendar', page: CalendarPage },
  { part: 'portal', page: OrderPage },
  { part: 'submissions', page: SubmissionsPage },
  { part: 'suggestions', page: SwitchesPage },
  { part: 'keys', page: KeysPage },
  { part: 'backup', page: BackupPage },
  { part: 'update', page: UpdatePage },
  { part: 'province', page: JoinPage },
  { part: 'centre', page: SendPage },
  { part: 'members', page: MembersPage },
  { part: 'lost', page: LostPage },
  { part: 'sites', page: SitesPage },
  { part: 'alarms', page: AlarmsPage },
  { part: 'tokens', page: TokensPage },
  { part: 'api', page: ApiPage },
  { part: 'acts', page: ActsPage },
] as const

/** Parts that only an office has, or only a province. */
const only = {
  update: 'office',
  province: 'office',
  suggestions: 'office',
  centre: 'province',
  members: 'province',
  lost: 'province',
  sites: 'province',
  alarms: 'province',
} as const

const belongs = (part: string, atProvince: boolean) =>
  part in only ? (only[part as keyof typeof only] === 'province') === atProvince : true

/** The centre keeps no registers, and watches no offices. */
const ofCentre = ['officers', 'keys', 'backup', 'lost', 'acts']

/** Registers that have their place on one of the pages above. */
const onPages = ['portal_form', 'portal_words', 'suggestions']

const hinted = ['office', 'office_hours', 'office_days', 'code_items'] as const

function Index({ schema }: { schema: Schema }) {
  const { t, label } = useWords()
  const atCentre = useAtCentre()
  const registers = schema.collections.filter(
    (c) => !atCentre && c.place === 'settings' && c.kept_by === undefined && !onPages.includes(c.id),
  )
  const atProvince = useNode().data?.role === 'province'
  const hint = (id: string) => hinted.find((known) => known === id)
  return (
    <div className={shell.other}>
      <Heading document={t('settings.title')}>{t('settings.title')}</Heading>
      <ul className={shell.others}>
        {parts
          .filter(({ part }) => (atCentre ? ofCentre.includes(part) : belongs(part, atProvince)))
          .map(({ part }) => (
            <li key={part}>
              <Link to={paths.setting(part)}>
                <b>{t(`settings.${part}`)}</b>
                {t(`settings.${part}Hint`)}
              </Link>
            </li>
          ))}
        {registers.map((c) => {
          const known = hint(c.id)
          return (
            <li key={c.id}>
              <RegisterLink collection={c}>
                <b>{label(c.label)}</b>
                {known !== undefined && t(`settings.hint.${known}`)}
              </RegisterLink>
            </li>
          )
        })}
      </ul>
      {!atCentre && <Unsure schema={schema} />}
    </div>
  )
}

/** A register with one record leads to that, or to the form that makes it. */
function RegisterLink({ collection, children }: { collection: Collection; children: ReactNode }) {
  const readOnly = useNode().data?.read_only === true
  const only = useSearchPage(collection.id, { limit: 1 }, collection.single === true).data?.items[0]
  const one =
    only === undefined
      ? readOnly
        ? paths.list(collection.id)
        : paths.new(collection.id)
      : paths.record(collection.id, only.id)
  return <Link to={collection.single === true ? one : paths.list(collection.id)}>{children}</Link>
}

/** How sure the pack is of its registers and lists: said here, once, and not beside each field. */
function Unsure({ schema }: { schema: Schema }) {
  const { t, label } = useWords()
  const registers = schema.collections
    .filter(({ confidence }) => confidence !== null && confidence !== 'V')
    .map((c) => ({ ...c, open: false }))
  const lists = Object.entries(schema.code_lists).filter(([, list]) => list.open || list.confidence !== 'V')
  const unsure = [...registers.map((c) => [c.id, c] as const), ...lists]
  if (unsure.length === 0) return null
  return (
    <details className={css.unsure}>
      <summary>{`${t('settings.unsure')} (${unsure.length})`}</summary>
      <p>{t('settings.unsureHint')}</p>
      <ul>
        {unsure.map(([id, list]) => (
          <li key={id}>
            {label(list.label)} <SourceMark source={list.source} confidence={list.confidence} open={list.open} />
          </li>
        ))}
      </ul>
    </details>
  )
}
