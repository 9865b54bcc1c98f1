// A backup's recovery key, which is shown once, to be printed.
import { Button } from '@mantine/core'
import { useWords } from '../../base/i18n'
import { Card } from '../../base/ui/Page'
import css from '../../base/ui/settings.module.css'
import { backupsTexts } from './texts'

export function RecoveryKey({ text }: { text: string }) {
  const { t } = useWords(backupsTexts)
  return (
    <Card title={t('care.recovery')} data-recovery>
      <p className={css.key}>{text}</p>
      <p>{t('care.recoveryHow')}</p>
      <div>
        <Button variant="default" onClick={() => window.print()}>
          {t('care.print')}
        </Button>
      </div>
    </Card>
  )
}
