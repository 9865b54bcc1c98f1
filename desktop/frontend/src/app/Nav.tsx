// The left edge of every page: whose office this is, where one can go, how the connection is, and who works here.
// On a narrow screen it folds into a bar at the bottom, with the first three entries and a button for the rest.
import { Menu } from '@mantine/core'
import { useContext, useState } from 'react'
import { useNode, useRights, useSchema } from '../base/api/queries'
import { AskHelp } from '../server/requests/AskHelp'
import { useInOffice } from '../server/requests/queries'
import { useWords } from '../base/i18n'
import { NotForRealData } from '../machine/keys/protection/notices'
import { usbDrivePaths } from '../machine/usbdrive/paths'
import { useSticks } from '../machine/usbdrive/queries'
import { usbDriveFirstTexts } from '../machine/usbdrive/texts.first'
import { Icon, iconOfRegister, type IconName } from '../base/ui/icons'
import { LanguageSwitch } from '../base/ui/LanguageSwitch'
import { inboxPaths } from '../office/registers/inbox/paths'
import { useMessages } from '../office/dossiers/reception/today/queue'
import { todayTexts } from '../office/dossiers/reception/today/texts'
import { MenuEntries } from './AllPlaces'
import { useHasToday } from './menu'
import { Link, navigate, paths, type Route } from '../base/ui/router'
import { useSession } from '../base/ui/session'
import css from './shell.module.css'
import { useShortcuts } from '../base/ui/shortcuts'
import { Standing } from '../feature/network/Standing'
import { listTexts } from '../feature/list/texts'
import { appTexts } from './texts'

/** The icons of the entries that are no registers. */
const icons: Partial<Record<string, IconName>> = {
  today: 'inbox',
  documents: 'document',
  households: 'office',
  reports: 'table',
  overview: 'chart',
  offices: 'map',
  directives: 'flag',
  rules: 'law',
  roadmap: 'route',
  sent: 'send',
  settings: 'settings',
  other: 'grid',
}

export function Nav({ route, onHelp }: { route: Route; onHelp: () => void }) {
  const { t } = useWords(appTexts)
  const node = useNode().data
  const menu = useContext(MenuEntries)
  const schema = useSchema().data
  const [unfolded, setUnfolded] = useState(false)
  const { may, known } = useRights()
  const settled = known && node !== undefined && schema !== undefined
  const whose = node?.commune?.name ?? (node?.role === 'province' && node.province !== '' ? node.province : undefined)
  useShortcuts(Object.fromEntries(menu.map(({ to }, i) => [String(i + 1), () => navigate(to)])))
  return (
    <nav
      className={css.nav}
      aria-label={t('app.menu')}
      aria-busy={!settled}
      data-unfolded={unfolded}
      onClick={({ target }) => (target as Element).closest('a') !== null && setUnfolded(false)}
      onKeyDown={({ key }) => key === 'Escape' && setUnfolded(false)}
    >
      <div className={css.who} data-role={node?.role}>
        <img src="/mark.svg" alt="" width={28} height={28} />
        <div>
          <b>{whose ?? node?.name ?? 'Vùng Xa'}</b>
          <small>
            {whose !== undefined && node?.name}
            {node?.read_only === true && !may('manage') && ` · ${t('app.readOnly')}`}
          </small>
          <NotForRealData />
        </div>
      </div>
      <ul className={css.entries}>
        {menu.map(({ id, to, label, current, count, collection = '' }, i) => (
          <li key={to}>
            <Link
              to={to}
              className={css.entry}
              aria-current={current ? 'page' : undefined}
              aria-keyshortcuts={String(i + 1)}
            >
              <Icon name={icons[id] ?? iconOfRegister(collection)} size={17} />
              {label}
              {count !== undefined && <small>{count}</small>}
            </Link>
          </li>
        ))}
      </ul>
      <QueueLink current={route.page === 'inbox'} />
      <DriveLink />
      <HelpLinks onHelp={onHelp} />
      <div className={css.standing}>{node !== undefined && <Standing node={node} />}</div>
      <Officer />
      <button type="button" className={css.fold} aria-expanded={unfolded} onClick={() => setUnfolded(!unfolded)}>
        {t(unfolded ? 'app.close' : 'app.unfold')}
      </button>
    </nav>
  )
}

/** Somebody without work on records is led to her queue only while something waits there. */
function QueueLink({ current }: { current: boolean }) {
  const { t } = useWords(todayTexts)
  const { count } = useMessages()
  if (useHasToday() !== false || count === 0) return null
  return (
    <Link to={inboxPaths.inbox} className={css.entry} aria-current={current ? 'page' : undefined}>
      <Icon name="bell" size={17} /> <span>{t('today.title')}</span> <small>{count}</small>
    </Link>
  )
}

/** It stands with the connection, apart from the entries, while a USB drive is plugged in. */
function DriveLink() {
  const { t } = useWords(usbDriveFirstTexts)
  const drives = useSticks(useRights().may('write')).data?.sticks ?? []
  if (drives.length === 0) return null
  return (
    <Link to={usbDrivePaths.stick} className={css.entry}>
      <Icon name="drive" size={17} /> <span>{t('other.stick')}</span>
    </Link>
  )
}

function HelpLinks({ onHelp }: { onHelp: () => void }) {
  const { t } = useWords(appTexts)
  const { officer } = useSession().session
  return (
    <div className={css.links}>
      <button type="button" title="?" aria-keyshortcuts="?" onClick={onHelp}>
        {t('app.help')}
      </button>
      {useInOffice() && <AskHelp key={officer.id} />}
    </div>
  )
}

function Officer() {
  const { t } = useWords(appTexts, listTexts)
  const { may } = useRights()
  const { session, signOut, lock, askPassword } = useSession()
  return (
    <>
      <Menu position="top-start" width={208}>
        <Menu.Target>
          <button type="button" className={css.officer} aria-label={`${t('header.officer')}: ${session.officer.name}`}>
            {session.officer.name}
            <Icon name="up" size={12} />
          </button>
        </Menu.Target>
        <Menu.Dropdown>
          {may('manage') && (
            <Menu.Item component={Link} to={paths.settings}>
              {t('other.settings')}
            </Menu.Item>
          )}
          <Menu.Item onClick={askPassword}>
            {session.passwordSet ? t('header.changePassword') : t('header.setPassword')}
          </Menu.Item>
          <Menu.Item onClick={signOut}>{t('header.signOut')}</Menu.Item>
          <Menu.Divider />
          <Menu.Label>
            <LanguageSwitch />
          </Menu.Label>
        </Menu.Dropdown>
      </Menu>
      <div className={css.links}>
        <button type="button" aria-label={t('header.lock')} onClick={lock}>
          {t('header.lockShort')}
        </button>
        <button type="button" onClick={signOut}>
          {t('header.changeOfficer')}
        </button>
      </div>
    </>
  )
}
