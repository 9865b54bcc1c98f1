// Where the code goes that the official system gave: pasting it is all, and the next dossier comes.
import { useState } from 'react'
import { asProblem, errorsByField } from '../../../base/api/problem'
import { useSaveValues } from '../../../base/api/queries'
import type { Rec } from '../../../base/api/types'
import { useNotice } from '../../../base/ui/notices'
import { LiteralInput } from '../../../base/ui/literal'
import { useWords } from '../../../base/i18n'
import { Form } from '../../../base/ui/Form'
import { problemSentence } from '../../../base/ui/ProblemNote'
import { CodeOwner } from './CodeOwner'
import { officialField } from './entry'
import { codeInput } from './Fields'
import css from './portal.module.css'
import { portalFirstTexts } from './texts.first'

export function CodeBox({
  record,
  system,
  hint,
  done,
}: {
  record: Rec
  system: string
  hint?: string
  done: () => void
}) {
  const { t } = useWords(portalFirstTexts)
  const notice = useNotice()
  const [typed, setTyped] = useState('')
  const save = useSaveValues(record, (saved) => {
    notice(t('portal.closed', { name: saved.title }), String(saved.values[officialField] ?? ''))
    done()
  })
  const send = (code: string) => {
    if (code.trim() !== '' && !save.isPending) save.mutate({ [officialField]: code })
  }
  const has = record.values[officialField]
  const problem = save.error === null ? null : asProblem(save.error)
  const why =
    problem === null ? undefined : (errorsByField(problem).fields[officialField] ?? problemSentence(problem, t))
  return (
    <>
      <Form
        className={css.code}
        onSubmit={() => send(typed)}
        disabled={typed.trim() === ''}
        submitLabel={t('portal.save')}
        submitProps={{ size: 'sm' }}
        inline
      >
        <LiteralInput
          id={codeInput}
          label={t('portal.code', { system })}
          description={typeof has === 'string' ? t('portal.hasCode', { code: has }) : (hint ?? t('portal.codeHint'))}
          value={typed}
          error={why}
          onChange={(event) => setTyped(event.currentTarget.value)}
          onPaste={(event) => {
            const pasted = event.clipboardData.getData('text').trim()
            if (pasted === '' || (typed.trim() !== '' && !save.isError)) return // a part of a code, among what is typed
            event.preventDefault()
            setTyped(pasted.replace(/\s+/g, ''))
            send(pasted)
          }}
        />
      </Form>
      {why !== undefined && <CodeOwner record={record} typed={typed} />}
    </>
  )
}
