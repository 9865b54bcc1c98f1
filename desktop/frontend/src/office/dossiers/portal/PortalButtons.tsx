// Above the dossiers that wait for an official code: the ways to get them one.
import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { navigate } from '../../../base/ui/router'
import { useWords } from '../../../base/i18n'
import css from './portal.module.css'
import { portalPaths } from './paths'
import { portalFirstTexts } from './texts.first'

export function PortalButtons({ waiting, children }: { waiting: boolean; children?: ReactNode }) {
  const { t } = useWords(portalFirstTexts)
  return (
    <div className={css.buttons}>
      {children}
      {waiting && (
        <Button variant="default" onClick={() => navigate(portalPaths.portal)}>
          {t('portal.open')}
        </Button>
      )}
      <Button variant="default" onClick={() => navigate(portalPaths.portalList)}>
        {t('portal.list')}
      </Button>
    </div>
  )
}
