// Which fields a record's page need not list, because it says the same elsewhere.
import { isConflicted, shownCode } from '../../base/schema/fields'
import { incoming } from '../../office/documents/numbering/doubts'
import type { RecordProps } from './RecordFrame'

/** A field that is amiss, or that she may want to edit, keeps its row. Others yield to the heading or the stages. */
export function isRepeated({ collection, record, readOnly }: RecordProps, name: string): boolean {
  const { values, task, flags, deleted, locked, secret } = record
  if (deleted !== undefined || locked === true) return false
  if (isConflicted(record, name) || flags.some((flag) => flag.fields.includes(name))) return false
  if (name === 'DiaChi') return readOnly && values.DiaChi === values.Thon
  if (name === 'Khan') return readOnly && task?.urgent === true && task.due?.done !== true
  if (name === 'SoVanBan') return readOnly && collection.id === incoming && secret !== true
  if (name === collection.status) return collection.due !== undefined
  const isNumber = name === collection.code || name === collection.consecutive
  return isNumber && shownCode(collection, record)?.split(' ').at(-1) === values[name]
}
