// The rights that an administrator can withhold from an officer.
import type { Schema, SeparateRight } from '../../../base/api/types'

export const separateRights: SeparateRight[] = ['export', 'delete', 'deleted', 'fee']

/** A province neither deletes its communes' records nor changes their fees. */
export const provinceRights: SeparateRight[] = ['export', 'deleted']

/** What a new officer lacks unless the administrator ticks it: the rights that all of her roles withhold. */
export function withheldAtFirst(schema: Schema, roles: string[]): SeparateRight[] {
  const chosen = schema.roles.filter(({ id }) => roles.includes(id))
  return separateRights.filter((right) => chosen.every(({ withholds }) => withholds?.includes(right)))
}
