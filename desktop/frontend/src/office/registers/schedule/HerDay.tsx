// A leader's meetings of today, on her first page.
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { Chip } from '../../../base/ui/Chip'
import { Icon } from '../../../base/ui/icons'
import { Link, paths } from '../../../base/ui/router'
import type { Item } from './calls'
import { schedulePaths } from './paths'
import css from './schedule.module.css'
import { scheduleFirstTexts } from './texts.first'

export function HerDay({ items }: { items: Item[] }) {
  const { t } = useWords(scheduleFirstTexts)
  return (
    <ul className={css.day} aria-label={t('schedule.title')}>
      <li>
        <Link to={schedulePaths.week()}>
          <Icon name="calendar" /> {t('schedule.title')}
        </Link>
      </li>
      {items.map(({ id, hour, title, place, clash }) => (
        <li key={id}>
          <b>{hour}</b> <Link to={paths.record('meetings', id)}>{dotted(title, place)}</Link>{' '}
          {clash === true && <Chip tone="wait">{t('schedule.clash')}</Chip>}
        </li>
      ))}
    </ul>
  )
}
