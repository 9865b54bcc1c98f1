import { vi } from 'vitest'
import type { askCalls } from '../base/api/asks'

const nothing = () => Promise.resolve({ asks: [], helps: [], unseen_rules: 0 })

/** Nobody has asked anything. */
export const fakeAsks = (refuse: () => Promise<never>): ReturnType<typeof askCalls> => ({
  provinceAsks: vi.fn(nothing),
  officeAsks: vi.fn(nothing),
  provinceAsk: refuse,
  askOffices: refuse,
  withdrawAsk: refuse,
  answerHelp: refuse,
  replyToProvince: refuse,
  askHelp: refuse,
  readHelp: refuse,
  rules: refuse,
  seeRules: refuse,
  tryRule: refuse,
  sendRule: refuse,
  endRule: refuse,
  confirmYear: refuse,
})
