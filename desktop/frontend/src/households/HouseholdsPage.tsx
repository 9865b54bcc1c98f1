// Nobody left out: what the office's copy of its households says that somebody should do.
import { Button } from '@mantine/core'
import { useRights } from '../api/queries'
import { Link, paths } from '../app/router'
import { useWords } from '../i18n'
import { useProtection } from '../protection/notices'
import { Note } from '../ui/Note'
import { Page } from '../ui/Page'
import { Reading } from '../ui/Reading'
import css from './households.module.css'
import { useSeesResidents } from './rights'

export function HouseholdsPage() {
  const { t } = useWords()
  const { may, known } = useRights()
  const seesResidents = useSeesResidents()
  const protection = useProtection().data
  const title = t('benefits.title')
  if (!known || protection === undefined)
    return (
      <Page title={title}>
        <Reading />
      </Page>
    )
  if (!protection.protected && !protection.demo)
    return (
      <Page title={title}>
        <Note tone="wait">
          <p>
            {t('benefits.unprotected')}{' '}
            {may('manage') ? (
              <Link to={paths.setting('keys')}>{t('protect.protect')}</Link>
            ) : (
              t('protect.asked.tellAdministrator')
            )}
          </p>
        </Note>
      </Page>
    )
  if (!seesResidents) return <Page title={title} lead={t('benefits.noRight')} />
  return <Findings />
}

function Findings() {
  const { t } = useWords()
  const writes = useRights().may('write')
  const importButton = writes && (
    <Button variant="default" component={Link} to={paths.householdsImport}>
      {t('benefits.import')}
    </Button>
  )
  return (
    <Page title={t('benefits.title')} actions={importButton}>
      <div className={css.columns}>
        <div className={css.column}>{/* The cards of findings. */}</div>
        <div className={css.column}>
          <p className={css.quiet}>{t('benefits.proposes')}</p>
        </div>
      </div>
    </Page>
  )
}
