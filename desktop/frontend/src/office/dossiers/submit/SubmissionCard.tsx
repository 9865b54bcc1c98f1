// On a dossier's page: how far it has got towards the authority, and what the officer can do about it.
import { Button, Checkbox } from '@mantine/core'
import { useState } from 'react'
import { useRights } from '../../../base/api/queries'
import type { Rec } from '../../../base/api/types'
import { showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { CodeBox } from '../portal/CodeBox'
import record from '../../../feature/record/record.module.css'
import { focusHeading } from '../../../base/ui/focus'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { StateChip, usePrepare } from './state'
import css from './submit.module.css'
import type { Submission } from './calls'
import { submitFirstTexts } from './texts.first'

export function SubmissionCard({
  dossier,
  submission,
  readOnly,
}: {
  dossier: Rec
  submission: Submission
  readOnly: boolean
}) {
  const { t, label } = useWords(submitFirstTexts)
  const { may } = useRights()
  const [absent, setAbsent] = useState(false)
  const prepare = usePrepare(() => {
    setAbsent(false)
    focusHeading()
  })
  const { state, at_ms: at } = submission
  const decides = state === 'undecided' && !readOnly && may('write')
  return (
    <section className={css.card} aria-label={t('submit.title')} data-submission={state}>
      <h2>{t('submit.title')}</h2>
      <div role="status">
        <StateChip state={state} />
        {state === 'confirmed' && <b className={css.code}>{submission.number}</b>}
      </div>
      {submission.reason !== undefined && <p>{t('submit.reason', { reason: submission.reason })}</p>}
      <p>{t(`submit.means.${state}`)}</p>
      {!submission.on && state !== 'confirmed' && <p>{t('submit.off')}</p>}
      {submission.lacks.length > 0 && (
        <ul className={css.lacks}>
          {submission.lacks.map((why) => (
            <li key={why.vi}>{label(why)}</li>
          ))}
        </ul>
      )}
      {at !== undefined && (
        <p className={record.small}>
          {t('submit.sent', { at: showMoment(at), adapter: submission.adapter ?? '' })}
          <span className={css.code}>{submission.code}</span>
        </p>
      )}
      {decides && (
        <CodeBox record={dossier} system={t('submit.there')} hint={t('submit.thereHint')} done={() => focusHeading()} />
      )}
      {decides && submission.sendable && (
        <Checkbox label={t('submit.absent')} checked={absent} onChange={(e) => setAbsent(e.currentTarget.checked)} />
      )}
      {prepare.isError && <ProblemNote error={prepare.error} />}
      {submission.sendable && (
        <Button
          variant="default"
          size="compact-sm"
          disabled={decides && !absent}
          loading={prepare.isPending}
          onClick={() => prepare.mutate({ ids: [dossier.id], absent })}
        >
          {t(at === undefined ? 'submit.send' : 'submit.again')}
        </Button>
      )}
    </section>
  )
}
