// Ends a rule after a day, or withdraws it.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { useApi } from '../../base/api/queries'
import { useSend } from '../../server/requests/queries'
import { officeDay, readDay, showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { DateField } from '../../base/ui/DateField'
import { FormDialog } from '../../base/ui/Form'
import { type Rule, rulesCalls } from './calls'
import { rulesTexts } from './texts'

type Props = { rule: Rule; title: string; facts: string; dated: boolean; now: number }

export function EndRule({ rule, title, facts, dated, now }: Props) {
  const { t } = useWords(rulesTexts)
  const api = useApi(rulesCalls)
  const [opened, setOpened] = useState(false)
  const [typed, setTyped] = useState(showDate(officeDay(now)))
  const end = useSend(
    (until: string | null) => api.endRule(rule.id, until),
    () => setOpened(false),
  )
  const last = readDay(typed, now)
  return (
    <>
      <Button variant="default" onClick={() => setOpened(true)}>
        {t('rules.end')}
      </Button>
      <FormDialog
        opened={opened}
        onClose={() => setOpened(false)}
        title={`${t('rules.end')} · ${title}`}
        mutation={end}
        disabled={dated && last === null}
        submitLabel={t(dated ? 'rules.endAfter' : 'rules.withdraw')}
        onSubmit={() => end.mutate(dated ? last : null)}
        actions={
          dated && (
            <Button variant="subtle" color="red" ml="auto" disabled={end.isPending} onClick={() => end.mutate(null)}>
              {t('rules.withdraw')}
            </Button>
          )
        }
      >
        {facts !== '' && <p>{facts}</p>}
        <p>{t('rules.endHint')}</p>
        {dated && (
          <DateField
            label={t('rules.until')}
            data-autofocus
            typed={typed}
            onType={setTyped}
            error={last === null && t('form.dateHint')}
          />
        )}
        {dated && <p>{t('rules.withdrawHint')}</p>}
      </FormDialog>
    </>
  )
}
