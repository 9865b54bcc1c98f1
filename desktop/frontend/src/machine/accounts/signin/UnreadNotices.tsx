// What the program has to tell this officer. It stays among her alerts until she says that she has read it.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { readsSettings } from '../../../base/api/changes'
import { useApi, useWrite } from '../../../base/api/queries'
import { showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Alert } from '../../../base/ui/alerts'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import css from './signin.module.css'
import { signInCalls } from './calls'
import { signInTexts } from './texts'

const queryKey = ['office', 'notices']

export function UnreadNotices() {
  const { t, label } = useWords(signInTexts)
  const api = useApi(signInCalls)
  const unread = useQuery({ queryKey, ...readsSettings, queryFn: api.unreadNotices }).data ?? []
  const read = useWrite(queryKey, api.readNotices)
  if (unread.length === 0) return null
  return (
    <Alert tone="wait" count={unread.length}>
      <div className={css.notices}>
        <ul aria-label={t('notices.title')} tabIndex={0}>
          {unread.map((notice) => (
            <li key={notice.id}>
              <b>{showMoment(notice.at_ms)}</b> · {label(notice)}
            </li>
          ))}
        </ul>
        <Button variant="default" onClick={() => read.mutate(unread.map(({ id }) => id))}>
          {t('notices.read', { count: unread.length })}
        </Button>
      </div>
      {read.isError && <ProblemNote error={read.error} />}
    </Alert>
  )
}
