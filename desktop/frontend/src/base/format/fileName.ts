import type { Format } from '../api/sheets'
import { folded } from './fold'

/** A name that every file system takes. */
export const fileName = (title: string, format: Format) =>
  `${(folded(title).match(/[a-z0-9]+/g) ?? []).join('-')}.${format}`
