// Takes back a list that the province has handed out.
import { Radio } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useWrite } from '../../../base/api/queries'
import { showCount } from '../../../base/format/number'
import { showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { FormDialog } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { useNotice } from '../../../base/ui/notices'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Reading } from '../../../base/ui/Reading'
import { type Handout, definitionsCalls } from './calls'
import { definitionsTexts } from './texts'

export function WithdrawDialog({ register, onClose }: { register: string; onClose: () => void }) {
  const { t, language } = useWords(definitionsTexts)
  const api = useApi(definitionsCalls)
  const notice = useNotice()
  // The node reads the whole register for this, so live updates don't ask again.
  const queryKey = ['handouts', register]
  const query = useQuery({ queryKey, queryFn: () => api.handouts(register), gcTime: 0 })
  const [sentMs, setSentMs] = useState('')
  const chosen = query.data?.find((one) => String(one.sent_ms) === sentMs && one.untouched > 0)
  const counts = ({ rows, communes, untouched, edited, withdrawn }: Handout) => ({
    communes,
    rows: showCount(rows, language),
    untouched: showCount(untouched, language),
    edited: showCount(edited, language),
    withdrawn: showCount(withdrawn, language),
  })
  const withdraw = useWrite(queryKey, (one: Handout) => api.withdrawHandout(register, one.sent_ms), {
    onSuccess: (after) => {
      notice(t('communeLists.withdraw.done', counts(after)))
      onClose()
    },
  })
  return (
    <FormDialog
      title={t('communeLists.withdraw.title')}
      size="lg"
      onClose={onClose}
      mutation={withdraw}
      disabled={chosen === undefined}
      submitLabel={
        chosen === undefined ? t('communeLists.withdraw.submit') : t('communeLists.withdraw.submitRows', counts(chosen))
      }
      onSubmit={() => chosen !== undefined && withdraw.mutate(chosen)}
    >
      <p>{t('communeLists.withdraw.hint')}</p>
      {query.isPending && <Reading />}
      {query.isError && <ProblemNote error={query.error} />}
      {query.data?.length === 0 && <Note tone="plain">{t('communeLists.withdraw.none')}</Note>}
      <Radio.Group value={sentMs} onChange={setSentMs} aria-label={t('communeLists.withdraw.title')}>
        {query.data?.map((one) => (
          <Radio
            key={one.sent_ms}
            my={8}
            value={String(one.sent_ms)}
            disabled={one.untouched === 0}
            label={`${showMoment(one.sent_ms)} · ${one.officer} · ${t('communeLists.withdraw.sent', counts(one))}`}
            description={t('communeLists.withdraw.standing', counts(one))}
          />
        ))}
      </Radio.Group>
    </FormDialog>
  )
}
