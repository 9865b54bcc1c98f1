// Warnings above every page, such as a node that doesn't answer, a damaged store, or figures that can't be computed.
import { useNode } from '../base/api/queries'
import { readHome } from '../base/api/session'
import { FromProvince } from '../office/asks/FromProvince'
import { PendingRegisters } from '../office/definitions/PendingRegisters'
import { useWords } from '../base/i18n'
import { DuplicateNumbers } from '../office/numbering/Notes'
import { UnreadNotices } from '../machine/signin/UnreadNotices'
import { ProtectionAsked } from '../machine/protection/notices'
import { RollbackNotice } from '../machine/node/Rollback'
import { Note } from '../base/ui/Note'
import { useSession } from '../base/ui/session'
import noteCss from '../base/ui/note.module.css'
import css from './shell.module.css'

export function Alerts({ live }: { live: boolean }) {
  const { t } = useWords()
  const node = useNode().data
  const failed = node?.views.some((view) => view.state === 'failed') === true
  const { session, askPassword } = useSession()
  const home = readHome()
  return (
    <div role="status" className={css.alerts}>
      {!live && <Note tone="wait">{t('problem.nodeLost')}</Note>}
      {node !== undefined && node.damage.count > 0 && (
        <div data-damage={node.damage.count}>
          <Note tone="bad" title={t('damage.title', { count: node.damage.count })}>
            {t(node.damage.read_only ? 'damage.readOnly' : 'damage.known')}
          </Note>
        </div>
      )}
      {node?.unflushed === true && (
        <Note tone="bad" title={t('unflushed.title')}>
          {t('unflushed.advice')}
        </Note>
      )}
      {node?.visited === true && (
        <Note tone="plain">
          <p>
            {t('care.visiting', { name: node.name })} {home !== null && <a href={home}>{t('care.home')}</a>}
          </p>
        </Note>
      )}
      {session.byCode && (
        <Note tone="plain">
          <p>
            {t('password.byCode')}{' '}
            <button type="button" className={noteCss.inNote} onClick={askPassword}>
              {t('header.setPassword')}
            </button>
          </p>
        </Note>
      )}
      {failed && <Note tone="bad">{t('view.failed')}</Note>}
      <RollbackNotice />
      <DuplicateNumbers />
      <UnreadNotices />
      <ProtectionAsked />
      <FromProvince />
      <PendingRegisters />
    </div>
  )
}
