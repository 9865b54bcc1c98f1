// What the parts of a list's page share.
import type { CollectionProps, ListChange, ListLine, Value } from '../../../base/api/types'
import { showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { findField, listOf, toTyped } from '../../../base/schema/fields'
import type { PortalImport } from './calls'
import type { Outcome } from './choice'
import { portalTexts } from './texts'
import type { ListImport } from './useListImport'

/** The field that is chosen for the column of the officers who did the work. */
export const officerField = 'GiaoCho'

/** The dialog that is open. */
export type Asking =
  | { about: 'row'; row: number }
  | { about: 'procedure'; text: string }
  | { about: 'export' | 'agencies' | 'lacking' }

export type ListView = CollectionProps & {
  plan: PortalImport
  outcome: Outcome
  steps: ListImport
  ask: (asking: Asking | undefined) => void
}

export const dayAndMonth = (day: string) => showDate(day).slice(0, 'dd/mm'.length)

/** Returns the words for a difference's field and values. */
export function useChangeWords({ schema, collection }: CollectionProps) {
  const { t, label } = useWords(portalTexts)
  const name = ({ field }: ListChange) => {
    const found = findField(collection, field)
    return found === undefined ? field : label(found.label)
  }
  const value = ({ field }: ListChange, said: Value) => {
    const found = findField(collection, field)
    if (found === undefined || said === null) return t('portal.empty')
    const item = listOf(schema, found)?.items.find(({ code }) => code === said)
    return item === undefined ? toTyped(found, said) : label(item.label)
  }
  const theirs = (line: ListLine, field: string | undefined) => {
    const change = line.changes.find((one) => one.field === field)
    return change && value(change, change.theirs)
  }
  return { name, value, theirs }
}
