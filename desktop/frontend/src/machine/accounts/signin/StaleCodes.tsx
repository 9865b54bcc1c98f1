// After a rollback, printed codes that were spent work again. So an officer is asked for new ones until she has them.
import { useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useSignedIn } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { Alert } from '../../../base/ui/alerts'
import { Dialog } from '../../../base/ui/Dialog'
import noteCss from '../../../base/ui/note.module.css'
import { useSession } from '../../../base/ui/session'
import { Enrolment } from './Enrolment'
import { signInTexts } from './texts'

export function StaleCodesAlert() {
  const { t } = useWords(signInTexts)
  const stale = useSignedIn()?.stale_codes === true
  const [open, setOpen] = useState(false)
  return (
    <>
      {stale && (
        <Alert tone="wait" urgency="account">
          <p>
            {t('signInRules.stale')}{' '}
            <button type="button" className={noteCss.inNote} onClick={() => setOpen(true)} data-leaves>
              {t('signInRules.renewStale')}
            </button>
          </p>
        </Alert>
      )}
      {open && <RenewalDialog title={t('signInRules.renewStale')} onClose={() => setOpen(false)} />}
    </>
  )
}

/** Replaces the officer's second factor, and with it her printed codes. */
export function RenewalDialog({ title, onClose }: { title: string; onClose: () => void }) {
  const client = useQueryClient()
  const { secret } = useSession().session
  const close = () => {
    onClose()
    for (const key of ['session', 'node']) void client.invalidateQueries({ queryKey: [key] })
  }
  return (
    <Dialog opened onClose={close} title={title} size="lg" closeOnClickOutside={false}>
      <Enrolment secret={secret} replacing onDone={close} onCancel={close} />
    </Dialog>
  )
}
