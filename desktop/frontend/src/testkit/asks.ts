import { vi } from 'vitest'
import type { FakeApi } from './calls'

const nothing = () => Promise.resolve({ asks: [], helps: [], unseen_rules: 0 })

/** Nobody has asked anything. */
export const fakeAsks = (): Partial<FakeApi> => ({
  provinceAsks: vi.fn(nothing),
  officeAsks: vi.fn(nothing),
  inForce: vi.fn(() => Promise.resolve({ settings: [] })),
})
