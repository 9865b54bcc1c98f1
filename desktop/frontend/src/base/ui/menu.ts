// What a folder's menu.ts declares its entries with. app/menu.ts decides which of them stand in the menu itself.
import type { Seat } from '../api/seat'
import type { Collection, Right } from '../api/types'

export type Entry = {
  id: string
  to: string
  label: string
  current: boolean
  count?: string
  hint?: string
  /** The register that it opens, if it opens one. */
  collection?: string
}

/** A `later` row waits for a later phase of the roadmap. */
export type MenuRow = Entry & { shown: boolean; later?: boolean }

/** What every folder's `useMenuRows` is given. */
export type MenuContext = {
  /** Whether one of these pages is open. */
  at: (...pages: string[]) => boolean
  /** The register that is open. */
  open: string | undefined
  /** The registers that have an entry. */
  registers: Collection[]
  may: (right: Right) => boolean
  seat: Seat
  leads: boolean
  /** Whether the first page is the officer's work. */
  hasToday: boolean
  /** Whether the first page shows a province's offices, or the centre's provinces. */
  hasOffices: boolean
  inProvince: boolean
  atCentre: boolean
  /** Spread it into a row to show how much waits there. */
  counted: (count: number, more?: boolean) => Pick<Entry, 'count'>
}
