// Which papers a citizen still has to bring: ticked in the procedure's list, with a line for any others.
import { Checkbox, Textarea } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { readsSettings } from '../../base/api/changes'
import { useApi } from '../../base/api/queries'
import type { Field, Procedure } from '../../base/api/types'
import { inputId } from '../fields/FieldInput'
import { useWords } from '../../base/i18n'
import { CaseSelect } from '../../office/dossiers/reception/PapersCard'
import { papersOf, unlisted } from '../../office/dossiers/reception/state'
import { splitLines } from '../../base/schema/fields'
import css from './record.module.css'
import { receptionCalls } from '../../office/dossiers/reception/calls'
import { recordTexts } from './texts'

/** Null while it isn't known, and of what is in no list. */
export function useProcedure(code: string): Procedure | null {
  const api = useApi(receptionCalls)
  return (
    useQuery({
      queryKey: ['procedure', code],
      ...readsSettings,
      queryFn: () => api.procedure(code),
      enabled: code !== '' && code !== unlisted,
      staleTime: Infinity,
      retry: false,
    }).data ?? null
  )
}

/** The case whose papers were handed in, as far as one can tell; else the usual one. */
export function likelyCase(procedure: Procedure, papers: string[]): number {
  const known = procedure.cases.map((_, i) => papersOf(procedure, i).filter((name) => papers.includes(name)).length)
  return Math.max(0, known.indexOf(Math.max(...known)))
}

type Props = {
  field: Field
  /** The procedure's code, and what was handed in already. */
  code: string
  held: string[]
  typed: string
  onType: (name: string, typed: string) => void
  error: string | undefined
}

export function MissingPapers({ field, code, held, typed, onType, error }: Props) {
  const { t, label } = useWords(recordTexts)
  const procedure = useProcedure(code)
  const [chosen, setChosen] = useState<{ code: string; variant: number } | null>(null)
  const variant =
    procedure === null
      ? 0
      : chosen?.code === code
        ? chosen.variant
        : likelyCase(procedure, [...held, ...splitLines(typed)])
  const names = papersOf(procedure ?? undefined, variant)
  const lines = typed.split('\n')
  const missing = names.filter((name) => lines.includes(name))
  const others = lines.filter((line) => !names.includes(line)).join('\n')
  const say = (ticked: string[], rest: string) =>
    onType(field.name, [...ticked, ...(rest === '' ? [] : [rest])].join('\n'))
  const toggle = (name: string) =>
    say(
      names.filter((other) => (other === name ? !missing.includes(name) : missing.includes(other))),
      others,
    )
  return (
    <div className={css.papers} role="group" aria-label={label(field.label)} data-papers={names.length}>
      {procedure !== null && (
        <CaseSelect
          narrow
          labelled
          procedure={procedure}
          value={variant}
          onChange={(next) => setChosen({ code, variant: next })}
        />
      )}
      {names.length > 0 && <b>{label(field.label)}</b>}
      {names.map((name, i) => (
        <Checkbox
          key={name}
          data-autofocus={i === 0 || undefined}
          label={name}
          description={held.includes(name) ? t('reception.held') : undefined}
          checked={missing.includes(name)}
          onChange={() => toggle(name)}
        />
      ))}
      <Textarea
        id={inputId(field.name)}
        name={field.name}
        label={names.length > 0 ? t('reception.otherPapers') : label(field.label)}
        description={t('form.onePerLine')}
        autosize
        minRows={1}
        maxRows={10}
        value={others}
        error={error}
        onChange={(e) => say(missing, e.currentTarget.value)}
      />
    </div>
  )
}
