// At the top of the settings: what is still open before this machine holds real data. The node words the items.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import { Link, paths } from '../../base/ui/router'
import { useWords } from '../../base/i18n'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import css from './protection.module.css'
import { protectionCalls } from './calls'
import { protectionTexts } from './texts'

export function Checklist() {
  const { t, label } = useWords(protectionTexts)
  const api = useApi(protectionCalls)
  const { data, error } = useQuery({ queryKey: ['office', 'checklist'], queryFn: api.checklist })
  if (error !== null) return <ProblemNote error={error} />
  if (data === undefined || data.items.length === 0) return null
  const counts = { done: data.items.filter(({ done }) => done).length, all: data.items.length }
  return (
    <Card
      flush
      title={t('protect.checklist.title')}
      aside={<span className={css.soft}>{t('protect.checklist.count', counts)}</span>}
    >
      <ul className={css.checklist}>
        {data.items.map(({ id, done, title, detail, page }) => (
          <li key={id} data-item={id} data-done={done}>
            <span className={css.mark} role="img" aria-label={t(`protect.checklist.${done ? 'done' : 'open'}`)}>
              {done && '✓'}
            </span>
            <div>
              <b>{label(title)}</b>
              <span className={css.soft}>{label(detail)}</span>
              {!done && page !== undefined && (
                <Button
                  variant="default"
                  component={Link}
                  to={paths.setting(page)}
                  aria-label={`${t('protect.checklist.doIt')}: ${label(title)}`}
                >
                  {t('protect.checklist.doIt')}
                </Button>
              )}
            </div>
          </li>
        ))}
      </ul>
    </Card>
  )
}
