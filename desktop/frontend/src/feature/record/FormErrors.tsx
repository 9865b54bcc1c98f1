// What kept a form from being saved, above it and in the focus: every field is one step away.
import { useEffect, useEffectEvent, useRef, type MouseEvent } from 'react'
import type { Collection } from '../../base/api/types'
import { inputId } from '../fields/FieldInput'
import { useWords } from '../../base/i18n'
import { findField, isUrgency, urgency } from '../../base/schema/fields'
import { Note } from '../../base/ui/Note'
import { ProblemNote } from '../../base/ui/ProblemNote'
import css from './record.module.css'
import type { FormState } from './useRecordForm'
import { recordTexts } from './texts'

export function FormErrors({ collection, form }: { collection: Collection; form: FormState }) {
  const { t } = useWords(recordTexts)
  const ref = useRef<HTMLDivElement>(null)
  const { failures } = form
  const names = Object.keys(form.errors)
  // One key answers that question, so the focus goes straight to it.
  const focus = useEffectEvent(() =>
    (isUrgency(collection, names.join()) ? document.getElementById(inputId(urgency)) : ref.current)?.focus(),
  )
  useEffect(() => {
    if (failures > 0) focus()
  }, [failures])
  if (names.length === 0 && form.problem === null) return null
  return (
    <div ref={ref} tabIndex={-1} className={css.errors} data-faults>
      {form.problem === null ? (
        <Note tone="bad" title={t('form.checkFields')} alert>
          <FieldLinks collection={collection} errors={form.errors} />
        </Note>
      ) : (
        <ProblemNote error={form.problem} title={t('problem.notSaved')}>
          {form.others.map((text) => (
            <p key={text}>{text}</p>
          ))}
          <FieldLinks collection={collection} errors={form.errors} />
          <p>{t('form.kept')}</p>
        </ProblemNote>
      )}
    </div>
  )
}

function FieldLinks({ collection, errors }: { collection: Collection; errors: Record<string, string> }) {
  const { label } = useWords()
  const toField = (event: MouseEvent, name: string) => {
    event.preventDefault()
    document.getElementById(inputId(name))?.focus()
  }
  const names = Object.keys(errors)
  if (names.length === 0) return null
  return (
    <ul>
      {names.map((name) => {
        const field = findField(collection, name)
        return (
          <li key={name}>
            <a href={`#${inputId(name)}`} onClick={(event) => toField(event, name)}>
              {field === undefined ? name : label(field.label)}
            </a>
            : {errors[name]}
          </li>
        )
      })}
    </ul>
  )
}
