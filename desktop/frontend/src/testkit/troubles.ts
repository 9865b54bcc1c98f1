import type { Diagnosis } from '../feature/doctor/calls'

type Trouble = NonNullable<Diagnosis['troubles']>[number]

export const trouble = (text: string, more: Partial<Trouble> = {}): Trouble => ({
  code: text,
  gravity: 'warning',
  mender: 'administrator',
  text: { vi: text, en: text },
  advice: { vi: 'Hãy sửa.', en: 'Mend it.' },
  page: '/machine',
  ...more,
})

/** Answers `nodeStatus` for a page that reads only the troubles. */
export const troubled =
  (...troubles: Trouble[]) =>
  () =>
    Promise.resolve({ troubles } as Diagnosis)
