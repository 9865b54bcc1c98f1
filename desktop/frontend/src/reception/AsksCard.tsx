// What a procedure has to know beyond whom it is for. What needs an answer and has none is asked for once; it can be left for later.
import { TextInput } from '@mantine/core'
import type { Procedure } from '../api/types'
import { useWords } from '../i18n'
import { useNow } from '../node/useNow'
import { DateField } from '../ui/DateField'
import { Card } from '../ui/Page'
import { isToCome } from './person'
import css from './reception.module.css'
import { openQuestions, type Draft } from './state'

/** Days that somebody lived: such a one isn't still to come. */
const lived = /(birth|death)_date$/

export const questionInput = (name: string) => `said-${name}`

type Props = {
  procedure: Procedure
  said: Draft['said']
  set: (said: Draft['said']) => void
  /** The questions that were pointed out. */
  asked: string[]
  /** Whether going on prints the slip as well. */
  print: boolean
  goOn: () => void
}

export function AsksCard({ procedure, said, set, asked, print, goOn }: Props) {
  const { t } = useWords()
  const now = useNow()
  const open = openQuestions(procedure, said).filter((name) => asked.includes(name))
  return (
    <Card title={t('reception.asks')}>
      <div className={css.grid}>
        {procedure.asks.map(({ name, label, type, required }) => {
          const typed = said[name] ?? ''
          const error = open.includes(name)
            ? t('reception.notAsked')
            : lived.test(name) && isToCome(typed, now)
              ? t('reception.toCome')
              : undefined
          const common = { name: questionInput(name), label, error, withAsterisk: required }
          return type === 'date' ? (
            <DateField key={name} {...common} typed={typed} onType={(text) => set({ ...said, [name]: text })} />
          ) : (
            <TextInput
              key={name}
              {...common}
              autoComplete="off"
              inputMode={type === 'number' ? 'numeric' : 'text'}
              value={typed}
              onChange={(e) => set({ ...said, [name]: e.currentTarget.value })}
            />
          )
        })}
      </div>
      {open.length > 0 && (
        <p className={css.later} role="status">
          {t('reception.laterHint')}
          <button type="button" className={css.why} onClick={({ detail }) => detail < 2 && goOn()}>
            {t(print ? 'reception.later' : 'reception.laterSaveOnly')}
          </button>
        </p>
      )}
    </Card>
  )
}
