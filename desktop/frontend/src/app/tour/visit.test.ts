import { afterEach, expect, it } from 'vitest'
import { readVisit, takeVisit, withLanguage } from './visit'

function arrive(parts: Record<string, string>) {
  history.replaceState(null, '', `/#${new URLSearchParams(parts)}`)
  takeVisit(location, history)
}

afterEach(() => {
  localStorage.clear()
  sessionStorage.clear()
  history.replaceState(null, '', '/')
})

it('keeps the way back to the tour, and passes a chosen language on', () => {
  const link = 'http://127.0.0.1:8708/tour#key=abc'
  arrive({ code: 'once', tour: link, stop: 'merge', lang: 'en' })
  expect(readVisit()).toEqual({ link, stop: 'merge' })
  expect(withLanguage({ next: 'people' })).toBe('next=people&lang=en')
  expect(location.hash).toContain('code=once')
  expect(location.hash).not.toContain('lang')
})

it('keeps no link that leads away from this machine', () => {
  arrive({ tour: 'http://127.0.0.1.other.test/tour#key=abc' })
  expect(readVisit()).toBeNull()
})
