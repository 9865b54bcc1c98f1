import { expect, it } from 'vitest'
import { stepsFor } from './steps'

const situations = Array.from({ length: 64 }, (_, bits) => {
  const is = (bit: number) => ((bits >> bit) & 1) === 1
  return { main: is(0), revoked: is(1), joined: is(2), stolen: is(3), backup: is(4), survivor: is(5) }
})

it('never restores a machine that is stolen or revoked, and never revokes a restored one', () => {
  for (const situation of situations.filter((one) => stepsFor(one).includes('restore'))) {
    expect(situation).toMatchObject({ stolen: false, revoked: false, backup: true })
    expect(stepsFor(situation).filter((step) => step === 'revoke' || step === 'retire')).toEqual([])
  }
})

it('always ends with exactly one new machine', () => {
  for (const situation of situations)
    expect(
      stepsFor(situation).filter((step) => ['restore', 'found', 'foundAlone', 'refound', 'add'].includes(step)),
    ).toHaveLength(1)
})

it('revokes a stolen main machine first, and a broken one after the other machines have sent its saves', () => {
  const main = { main: true, revoked: false, joined: true, backup: false, survivor: true }
  expect(stepsFor({ ...main, stolen: true })[0]).toBe('revoke')
  expect(stepsFor({ ...main, stolen: false }).at(-1)).toBe('retire')
})

it('never has more than six steps', () => {
  for (const situation of situations) expect(stepsFor(situation).length).toBeLessThanOrEqual(6)
})
