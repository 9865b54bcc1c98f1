// Finds the procedure that a citizen asks for. Free text never becomes a code unless the officer chooses one, and what
// isn't in the list is recorded as typed.
import type { ReactNode } from 'react'
import { ProcedureFacts } from '../suggest/ProcedureFacts'
import { useApi } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { procedureText } from '../../../base/i18n/procedures'
import { Finder } from '../../../base/ui/Finder'
import { type ProcedureFound, receptionCalls } from './calls'
import { receptionTexts } from './texts'
import { todayTexts } from './today/texts'

export type Choice = ProcedureFound | { code: ''; name: string }

type Props = {
  id?: string
  label: string
  text: string
  onText: (text: string) => void
  onPick: (choice: Choice) => void
  error?: ReactNode
  description?: ReactNode
  autoFocus?: boolean
}

export function ProcedureFinder(props: Props) {
  const { t } = useWords(receptionTexts, todayTexts)
  const api = useApi(receptionCalls)
  const find = async (text: string, signal: AbortSignal): Promise<Choice[]> => [
    ...(await api.procedures(text, signal)),
    { code: '', name: text },
  ]
  return (
    <Finder<Choice>
      {...props}
      name="procedure"
      // Typing replaces the chosen procedure's long name, since words added to it would find nothing.
      onFocus={(event) => event.currentTarget.select()}
      placeholder={t('reception.whatHint')}
      find={find}
      eager
      scope="procedures"
      unsure={{ is: (choice) => 'unsure' in choice && choice.unsure, hint: t('ai.chooseProcedure') }}
      keyOf={({ code, name }) => `${code} ${name}`}
      show={(choice, index) =>
        choice.code === '' ? (
          <small>{t('reception.asWritten', { text: choice.name })}</small>
        ) : (
          <>
            {procedureText(choice.name)}{' '}
            <small>{`${choice.code} · ${'field' in choice ? procedureText(choice.field) : ''}`}</small>
            {'replaces' in choice && <small>{t('reception.replaces', { code: choice.replaces ?? '' })}</small>}
            {'field' in choice && (index === 0 || choice.suggested !== undefined) && (
              <ProcedureFacts code={choice.code} suggested={choice.suggested} />
            )}
          </>
        )
      }
    />
  )
}
