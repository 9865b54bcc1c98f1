// Asked before unsaved typing is thrown away. Staying is the answer that Enter gives.
import { Button, Modal } from '@mantine/core'
import type { ReactNode } from 'react'
import { useWords } from '../i18n'
import css from './dialog.module.css'
import { useLockedModal } from './locked'

type Props = {
  guard: { asking: boolean; stay: () => void; leave: () => void }
  /** Puts the focus back where it was in the form. Without it, the focus returns to what had it last. */
  onStay?: () => void
  /** These replace the words about typing, where something else would be lost. */
  title?: string
  leaveLabel?: string
  children?: ReactNode
}

export function LeaveDialog({ guard, onStay, title, leaveLabel, children }: Props) {
  const { t } = useWords()
  const locked = useLockedModal()
  const stay = () => {
    guard.stay()
    onStay?.()
  }
  return (
    <Modal
      opened={guard.asking}
      onClose={stay}
      returnFocus={onStay === undefined}
      title={title ?? t('form.leaveTitle')}
      closeButtonProps={{ 'aria-label': t('app.close') }}
      {...locked}
    >
      {children ?? <p>{t('form.leave')}</p>}
      <div className={css.buttons}>
        <Button onClick={stay} data-autofocus>
          {t('form.leaveNo')}
        </Button>
        <Button variant="default" onClick={guard.leave}>
          {leaveLabel ?? t('form.leaveYes')}
        </Button>
      </div>
    </Modal>
  )
}
