// Ends a rule after a day, or withdraws it.
import { Button } from '@mantine/core'
import { useState } from 'react'
import type { Rule } from '../api/asks'
import { useApi } from '../api/queries'
import css from '../asks/asks.module.css'
import { Dialog } from '../asks/parts'
import { useSend } from '../asks/queries'
import { DateInput } from '../fields/DateInput'
import { inFull, officeDay, parseDate, showDate } from '../format/time'
import { useWords } from '../i18n'
import { ProblemNote } from '../ui/ProblemNote'

export function EndRule({ rule, title, dated, now }: { rule: Rule; title: string; dated: boolean; now: number }) {
  const { t } = useWords()
  const api = useApi()
  const [opened, setOpened] = useState(false)
  const [typed, setTyped] = useState(showDate(officeDay(now)))
  const end = useSend(
    (until: string | null) => api.endRule(rule.id, until),
    () => setOpened(false),
  )
  const last = parseDate(inFull(typed, false, now))
  return (
    <>
      <Button variant="default" onClick={() => setOpened(true)}>
        {t('rules.end')}
      </Button>
      <Dialog size="md" opened={opened} onClose={() => setOpened(false)} title={title}>
        <p>{t('rules.endHint')}</p>
        {dated && (
          <DateInput
            label={t('rules.until')}
            data-autofocus
            moment={false}
            typed={typed}
            onType={setTyped}
            error={last === null && t('form.dateHint')}
          />
        )}
        {end.isError && <ProblemNote error={end.error} title={t('problem.notSaved')} />}
        <div className={css.buttons}>
          {dated && (
            <Button disabled={last === null || end.isPending} onClick={() => end.mutate(last)}>
              {t('rules.endAfter')}
            </Button>
          )}
          <Button variant={dated ? 'default' : 'filled'} disabled={end.isPending} onClick={() => end.mutate(null)}>
            {t('rules.withdraw')}
          </Button>
        </div>
      </Dialog>
    </>
  )
}
