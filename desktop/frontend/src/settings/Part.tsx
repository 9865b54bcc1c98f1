// The frame of each part of the settings: the way back, its name, what it is for.
import type { ReactNode } from 'react'
import { Link, paths } from '../app/router'
import shell from '../app/shell.module.css'
import { useWords } from '../i18n'
import record from '../record/record.module.css'
import { Heading } from '../ui/Heading'
import { Icon } from '../ui/icons'
import css from './settings.module.css'

export function Part({
  title,
  hint,
  action,
  children,
}: {
  title: string
  hint?: string
  action?: ReactNode
  children: ReactNode
}) {
  const { t } = useWords()
  return (
    <div className={shell.other}>
      <div className={css.head}>
        <div>
          <Link to={paths.settings} className={record.back}>
            <Icon name="left" /> {t('settings.back')}
          </Link>
          <Heading document={title}>{title}</Heading>
          {hint !== undefined && <p className={css.gone}>{hint}</p>}
        </div>
        {action}
      </div>
      {children}
    </div>
  )
}
