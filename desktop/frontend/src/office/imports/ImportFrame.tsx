// What stands around a page that imports: a file can be dropped anywhere, and leaving a running import asks first.
import { Button } from '@mantine/core'
import type { DragEvent, ReactNode } from 'react'
import { useWords } from '../../base/i18n'
import { Dialog } from '../../base/ui/Dialog'
import { useLeaveGuard } from '../../base/ui/router'
import css from './sheets.module.css'
import { importsTexts } from './texts'

/** `ifStopped` tells a person who wants to leave what would become of the import. */
type Props = { pick: (file: File | undefined) => void; running: boolean; ifStopped: string; children: ReactNode }

export function ImportFrame({ pick, running, ifStopped, children }: Props) {
  const { t } = useWords(importsTexts)
  const guard = useLeaveGuard(running)
  const drop = (event: DragEvent) => {
    event.preventDefault()
    pick(event.dataTransfer.files[0])
  }
  return (
    <div className={css.dropArea} onDragOver={(event) => event.preventDefault()} onDrop={drop}>
      {children}
      <Dialog opened={guard.asking} onClose={guard.stay} title={t('sheets.leave')}>
        <p>{ifStopped}</p>
        <span className={css.buttons}>
          <Button data-autofocus onClick={guard.stay}>
            {t('form.leaveNo')}
          </Button>
          <Button variant="default" onClick={guard.leave}>
            {t('sheets.leaveYes')}
          </Button>
        </span>
      </Dialog>
    </div>
  )
}
