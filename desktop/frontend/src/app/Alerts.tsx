// Everything that the program tells on any page, such as a node that doesn't answer, or a question of the province.
import { memo, useMemo, useState, type ReactNode } from 'react'
import { usePathname } from 'wouter/use-browser-location'
import { useAtProvince, useNode } from '../base/api/queries'
import { readHome } from '../base/api/session'
import { FromProvince } from '../server/requests/FromProvince'
import { PendingRegisters } from '../office/registers/definitions/PendingRegisters'
import { useWords } from '../base/i18n'
import { lazyComponent } from '../base/loading'
import { DuplicateNumbers } from '../office/documents/numbering/Notes'
import { DatesAlert } from '../office/registers/redating/DatesAlert'
import { RunningDisasters } from '../office/reports/Disasters'
import { Emergencies } from '../server/alarms/emergencies/Emergencies'
import { HamletDangers } from '../server/alarms/emergencies/HamletDangers'
import { SharedPasswordAlert } from '../machine/accounts/signin/SecondPassword'
import { StaleCodesAlert } from '../machine/accounts/signin/StaleCodes'
import { UnreadNotices } from '../machine/accounts/signin/UnreadNotices'
import { ProtectionOffer } from '../machine/keys/protection/notices'
import { ClockQuestion } from '../machine/timekeeper/Clock'
import { RollbackNotice } from '../machine/recovery/rollback/Rollback'
import { UnheardAlert } from '../machine/heartbeat/lastseen/Attendance'
import { CollisionAlert } from '../machine/accounts/staff/Collisions'
import { UnmarkedAlert } from '../privacy/restricted/UnmarkedAlert'
import { ReviewAlert } from '../machine/accounts/staff/Reviews'
import { Alert, AlertBoard, usePostedAlerts, type NoticeBoard } from '../base/ui/alerts'
import { Dialog } from '../base/ui/Dialog'
import { useSession } from '../base/ui/session'
import noteCss from '../base/ui/note.module.css'
import { useHasToday } from './menu'
import css from './shell.module.css'
import { readVisit } from './tour/visit'
import { TroubleAlerts } from './TroubleAlerts'
import { appTexts } from './texts'

const ReaderAlert = lazyComponent(() => import('../machine/accounts/readers/ReaderAlert'), 'ReaderAlert', {
  quiet: true,
})

/** Returns what goes above the page, and what the queue needs for the notices. */
export function useAlerts(live: boolean): { above: ReactNode; notices: NoticeBoard } {
  const { t } = useWords(appTexts)
  const { post, shown, folded, notices: count } = usePostedAlerts()
  const [queue, setPlace] = useState<HTMLElement | null>(null)
  const notices = useMemo(() => ({ count, setPlace }), [count])
  const [line, setLine] = useState<HTMLElement | null>(null)
  const [list, setList] = useState<HTMLElement | null>(null)
  // The list belongs to the page on which it was opened, and closes with its last alert.
  const pathname = usePathname()
  const [openedAt, setOpenedAt] = useState<string | null>(null)
  if (openedAt !== null && (shown.length === 0 || openedAt !== pathname)) setOpenedAt(null)
  const open = () => setOpenedAt(pathname)
  const close = () => setOpenedAt(null)
  const above = (
    <AlertBoard value={{ post, shown, line, list, queue, openList: open }}>
      <div className={css.line} data-shown={shown.length > 0}>
        <div ref={setLine} role="status" className={css.alerts} />
        {folded > 0 && (
          <button type="button" className={noteCss.inNote} onClick={open}>
            {t('alerts.others', { n: folded })}
          </button>
        )}
      </div>
      <Dialog opened={openedAt !== null} title={t('alerts.title')} onClose={close} size="lg">
        <div
          ref={setList}
          className={css.alerts}
          onClick={({ target }) => (target as Element).closest('a, [data-leaves]') !== null && close()}
        />
      </Dialog>
      <Sources live={live} />
    </AlertBoard>
  )
  return { above, notices }
}

/** Each reads for itself what it has to tell, so none is drawn again with the board or with another page. */
const Sources = memo(function Sources({ live }: { live: boolean }) {
  return (
    <>
      <Emergencies />
      <HamletDangers />
      <RunningDisasters />
      <OfThisMachine live={live} />
      <TroubleAlerts />
      <ClockQuestion />
      <RollbackNotice />
      <StaleCodesAlert />
      <SharedPasswordAlert />
      <DuplicateNumbers />
      <DatesAlert />
      <CollisionAlert />
      <ReviewAlert />
      <UnreadNotices />
      <ProtectionOffer />
      <OfOffice />
      <UnmarkedAlert />
      <OfProvince />
      <FromProvince />
      <PendingRegisters />
    </>
  )
})

/** A server's first page says itself that machines are missing. */
function OfOffice() {
  return useHasToday() === true && <UnheardAlert />
}

/** An office's first page doesn't load this. */
function OfProvince() {
  return useAtProvince() && <ReaderAlert />
}

function OfThisMachine({ live }: { live: boolean }) {
  const { t } = useWords(appTexts)
  const node = useNode().data
  const { session, askPassword } = useSession()
  const home = readHome()
  return (
    <>
      {!live && (
        <Alert tone="wait" urgency="lost">
          {t('problem.nodeLost')}
        </Alert>
      )}
      {node?.visited === true && (
        <Alert tone="plain" urgency="visit">
          <p>
            {t('care.visiting', { name: node.name })} {home !== null && <a href={home}>{t('care.home')}</a>}
          </p>
        </Alert>
      )}
      {session.byCode && (readVisit() === null || node?.demo === false) && (
        <Alert tone="plain" urgency="password">
          <p>
            {t('password.byCode')}{' '}
            <button type="button" className={noteCss.inNote} onClick={askPassword} data-leaves>
              {t('header.setPassword')}
            </button>
          </p>
        </Alert>
      )}
    </>
  )
}
