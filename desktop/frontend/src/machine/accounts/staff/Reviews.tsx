// Changes of officers that wait for an administrator: the alert, and the form that settles one.
import { Radio } from '@mantine/core'
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useRights } from '../../../base/api/queries'
import { useSetting } from '../../../base/api/settings'
import { useWords } from '../../../base/i18n'
import { Alert } from '../../../base/ui/alerts'
import { Form } from '../../../base/ui/Form'
import { Link, paths } from '../../../base/ui/router'
import { type OfficerReview, officersCalls } from './calls'
import { officersFirstTexts } from './texts.first'

/** An administrator needn't have an inbox, and an officer should know why she has lost rights. */
export function ReviewAlert() {
  const { t } = useWords(officersFirstTexts)
  const waiting = useSetting(officersCalls, 'officerReviews').data ?? []
  const manages = useRights().may('manage')
  if (waiting.length === 0) return null
  return (
    <Alert tone="bad" urgency="account">
      {manages ? (
        <span>
          {t('officerReview.alert')} <Link to={paths.setting('officers')}>{t('officerReview.open')}</Link>
        </span>
      ) : (
        t('officerReview.own')
      )}
    </Alert>
  )
}

export function ReviewForm({ review, onDone }: { review: OfficerReview; onDone: () => void }) {
  const { t, label } = useWords(officersFirstTexts)
  const api = useApi(officersCalls)
  const client = useQueryClient()
  const [choice, setChoice] = useState('')
  const settle = useMutation({
    mutationFn: () => api.settleOfficerReview(review.id, Number(choice)),
    onSuccess: onDone,
    onSettled: () => client.invalidateQueries({ queryKey: ['office'] }),
  })
  return (
    <Form onSubmit={() => settle.mutate()} mutation={settle} disabled={choice === ''} onCancel={onDone}>
      <p>{label(review.question)}</p>
      <Radio.Group label={t('officerReview.question')} value={choice} onChange={setChoice}>
        {review.choices.map((text, i) => (
          <Radio key={text.vi} value={String(i)} label={label(text)} mt={6} />
        ))}
      </Radio.Group>
    </Form>
  )
}
