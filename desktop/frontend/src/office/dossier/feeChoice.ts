// Recognises the save that settled a disputed fee. It has no mark, but has replaced a payment and what opposed it.
import type { Collection, Wrote } from '../../base/api/types'

export type FeeChoice = { kept: 'payment' | 'exemption' | 'unpaid'; amount: number; refund: number }

const filled = (wrote?: Wrote) => wrote?.replaced.filter(({ value }) => typeof value === 'string') ?? []

const settles = (wrote?: Wrote) => new Set(wrote?.replaced.map(({ value }) => value ?? null)).size > 1

export function feeChoice({ fee }: Collection, wrote: Wrote[]): FeeChoice | null {
  if (fee === undefined) return null
  const to = (name: string) => wrote.find(({ field }) => field === name)
  const [paid, officer, amount] = [to(fee.paid), to(fee.officer), to(fee.amount)]
  if (amount === undefined || filled(paid).length === 0 || ![paid, officer, amount].some(settles)) return null
  // Two corrections of one payment don't name its officer again.
  const twice = filled(officer).length > 1 && [paid, officer].some(settles)
  let taken = 0
  for (const payment of twice ? filled(paid) : filled(paid).slice(0, 1)) {
    const there = amount.replaced.filter(({ device_name }) => device_name === payment.device_name)
    taken += Number((there.find(({ at_ms }) => at_ms === payment.at_ms) ?? there[0])?.value ?? 0)
  }
  const chosen = Number(amount.value ?? 0)
  return paid?.value
    ? { kept: 'payment', amount: chosen, refund: taken - chosen }
    : { kept: to(fee.exemption)?.value ? 'exemption' : 'unpaid', amount: chosen, refund: taken }
}
