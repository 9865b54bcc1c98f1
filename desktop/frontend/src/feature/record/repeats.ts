// Which fields a record's page need not list, because it says the same elsewhere.
import { isConflicted, shownCode } from '../../base/schema/fields'
import { incoming } from '../../office/numbering/doubts'
import type { RecordProps } from './RecordFrame'

/** A field that can be edited or is amiss keeps its row. The others yield to the heading, the stages or the hamlet. */
export function isRepeated({ collection, record, readOnly }: RecordProps, name: string): boolean {
  const { values, task, flags, deleted, locked, secret } = record
  if (!readOnly || deleted !== undefined || locked === true) return false
  if (isConflicted(record, name) || flags.some((flag) => flag.fields.includes(name))) return false
  if (name === 'DiaChi') return values.DiaChi === values.Thon
  if (name === 'Khan') return task?.urgent === true && task.due?.done !== true
  if (name === 'SoVanBan') return collection.id === incoming && secret !== true
  if (name === collection.status) return collection.due !== undefined
  const isNumber = name === collection.code || name === collection.consecutive
  return isNumber && shownCode(collection, record)?.split(' ').at(-1) === values[name]
}
