// Daily backups, and a single one by hand: a button for each USB drive that is plugged in.
import { Button } from '@mantine/core'
import { useApi, useWrite } from '../../base/api/queries'
import { showMoment } from '../../base/format/time'
import { pick, useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { DailyBackups } from './DailyBackups'
import { Part } from '../../base/ui/Part'
import { useSetting } from '../../base/api/settings'
import { RecoveryKey } from './RecoveryKey'
import css from '../../base/ui/settings.module.css'
import { type BackupMade, backupsCalls } from './calls'
import { backupsTexts } from './texts'

const plugMs = 3_000

export function BackupPage() {
  const { t } = useWords(backupsTexts)
  const api = useApi(backupsCalls)
  const backups = useSetting(backupsCalls, 'backups', plugMs)
  const make = useWrite(['office'], api.backUp)
  const { last, places } = backups.data ?? { last: null, places: [] }
  return (
    <Part title={t('settings.backup')} hint={t('settings.backupHint')} narrow>
      <DailyBackups />
      {backups.isError && <ProblemNote error={backups.error} />}
      {make.isError && <ProblemNote error={make.error} />}
      {make.isSuccess && <Made made={make.data} />}
      {backups.data !== undefined && (
        <Card title={t('daily.byHand')}>
          <p data-backup={last?.made_ms ?? ''}>
            {last === null ? t('care.noneYet') : t('care.last', { at: showMoment(last.made_ms), to: last.to })}
          </p>
          {places.length === 0 && <p>{t('care.plug')}</p>}
          {make.isPending && <p role="status">{t('care.working')}</p>}
          <div className={css.places}>
            {places.map((place) => (
              <Button
                key={place.path}
                variant="default"
                disabled={make.isPending}
                onClick={() => make.mutate(place.path)}
              >
                {t('care.to', { place: place.label === '' ? place.path : place.label })}
              </Button>
            ))}
          </div>
        </Card>
      )}
    </Part>
  )
}

function Made({ made }: { made: BackupMade }) {
  const { t, language } = useWords(backupsTexts)
  return (
    <>
      <Note
        tone={made.same_disk || made.left_out.length > 0 || made.carried !== undefined ? 'wait' : 'plain'}
        title={t('care.made')}
        alert
      >
        {made.same_disk && t('care.sameDisk')}
        {made.carried !== undefined && ` ${t('files.carried', { n: made.carried })}`}
        {made.left_out.length > 0 &&
          ` ${t('care.unread')} ${[...new Set(made.left_out.map((part) => pick(part, language)))].join(' ')}`}
      </Note>
      {made.recovery_key !== '' && <RecoveryKey text={made.recovery_key} />}
    </>
  )
}
