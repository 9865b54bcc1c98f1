// A dialog whose children stand one below the other. It is open while it is drawn, unless `opened` says otherwise.
import { Modal, type ModalProps } from '@mantine/core'
import { createContext, useContext, useEffect, useState } from 'react'
import { useWords } from '../i18n'
import { focusHeading } from './focus'
import css from './form.module.css'
import { useLockedModal } from './locked'
import { isQuiet } from './shortcuts'

export type DialogProps = Omit<ModalProps, 'opened'> & { opened?: boolean }

/** Whom or what a page is about. Its dialogs may cover its heading, so each repeats that, unless its title does. */
export const DialogSubject = createContext('')

export function Dialog({ opened = true, ...props }: DialogProps) {
  return opened && <OpenDialog {...props} />
}

function OpenDialog({ children, ...props }: Omit<ModalProps, 'opened'>) {
  const { t } = useWords()
  const locked = useLockedModal()
  const subject = useContext(DialogSubject)
  const [name = ''] = subject.split(' · ')
  const isNamed = name === '' || (typeof props.title === 'string' && props.title.includes(name))
  useReturnFocus()
  return (
    <Modal opened returnFocus={false} closeButtonProps={{ 'aria-label': t('app.close') }} {...props} {...locked}>
      <div className={`${css.stack} ${css.dialog}`}>
        {!isNamed && <p className={css.subject}>{subject}</p>}
        {children}
      </div>
    </Modal>
  )
}

/** Mantine returns the focus only when a dialog stays drawn while it closes. */
function useReturnFocus() {
  const [opener] = useState(() => document.activeElement)
  useEffect(
    () => () => {
      if (opener instanceof HTMLElement && document.activeElement === document.body) opener.focus()
      // The opener may be gone, as a menu's entry is.
      if (document.activeElement === document.body && !isQuiet()) focusHeading({ preventScroll: true })
    },
    [opener],
  )
}
