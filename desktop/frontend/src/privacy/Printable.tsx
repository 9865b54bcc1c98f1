// A sheet that is shown in a dialog, to be printed or saved as a PDF.
import { Button, Group } from '@mantine/core'
import type { ReactNode } from 'react'
import { useWords } from '../base/i18n'
import { OnPaper } from '../base/ui/Paper'
import { privacyFirstTexts } from './texts.first'

export function Printable({ children, close }: { children: ReactNode; close: () => void }) {
  const { t } = useWords(privacyFirstTexts)
  return (
    <>
      <Group gap="xs">
        <Button onClick={() => window.print()}>{t('privacy.print')}</Button>
        <Button variant="default" onClick={close}>
          {t('app.close')}
        </Button>
      </Group>
      {children}
      <OnPaper>{children}</OnPaper>
    </>
  )
}
