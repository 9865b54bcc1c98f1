// An administrator erases the forms that were entered or returned.
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useWrite } from '../../../base/api/queries'
import { useNow } from '../../../base/api/useNow'
import { dayMs, readDay, showDay } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { OwnPassword, passwordError } from '../../../base/ui/ConfirmForm'
import { DateField } from '../../../base/ui/DateField'
import { FormDialog } from '../../../base/ui/Form'
import { useNotice } from '../../../base/ui/notices'
import { hamletFormsCalls } from './calls'
import { hamletCountCalls, hamletFormsKey } from './queries'
import { hamletFormsTexts } from './texts'

/** A recent return may still be taken back, which needs the form's answers. */
const recentMs = 30 * dayMs

export function EraseDialog({ close }: { close: () => void }) {
  const { t } = useWords(hamletFormsTexts)
  const api = useApi(hamletFormsCalls, hamletCountCalls)
  const say = useNotice()
  const now = useNow() ?? 0
  const [changed, setTyped] = useState<string | null>(null)
  const [password, setPassword] = useState('')
  const typed = changed ?? showDay(now - recentMs)
  const before = readDay(typed, now) ?? ''
  const counts = useQuery({
    queryKey: [...hamletFormsKey, 'settled', before],
    queryFn: () => api.hamletCounts({ before }),
    enabled: before !== '',
  })
  const n = counts.data?.settled ?? 0
  const erase = useWrite(['records'], async () => {
    say(t('inbound.erasedSome', { n: (await api.eraseHamletForms({ before, password })).forms }))
    close()
  })
  const wrong = passwordError(erase.error)
  return (
    <FormDialog
      title={t('inbound.erase')}
      onClose={close}
      onSubmit={() => erase.mutate()}
      busy={erase.isPending}
      error={wrong === undefined ? (erase.error ?? counts.error) : null}
      disabled={n === 0 || password === ''}
      submitLabel={t('inbound.eraseSome', { n })}
      submitProps={{ color: 'red' }}
    >
      <p>{t('inbound.eraseHint')}</p>
      <DateField label={t('inbound.before')} typed={typed} onType={setTyped} data-autofocus />
      <OwnPassword value={password} onChange={setPassword} error={wrong} />
    </FormDialog>
  )
}
