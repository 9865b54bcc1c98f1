import { afterEach, expect, it, vi } from 'vitest'
import { firstLanguage, rememberLanguage, startI18n } from '.'
import { procedureText } from './procedures'

afterEach(() => localStorage.clear())

it.each([
  [['en-GB', 'vi'], true, null, 'en'],
  [['fr'], true, null, 'en'],
  [['fr', 'vi-VN', 'en'], true, null, 'vi'],
  [['en-US'], false, null, 'vi'],
  [['en-US'], true, 'vi', 'vi'],
  [['vi'], false, 'en', 'en'],
] as const)('opens for a browser in %j (demo: %s, chosen: %s) in %s', async (browser, demo, chosen, want) => {
  vi.spyOn(navigator, 'languages', 'get').mockReturnValue(browser)
  localStorage.clear()
  if (chosen !== null) rememberLanguage(chosen)
  expect(await firstLanguage(() => Promise.resolve(demo))).toBe(want)
})

it("translates a built-in procedure's name, and nothing that an officer wrote", async () => {
  await startI18n('en')
  expect(procedureText('Thủ tục đăng ký khai sinh', 'en')).toBe('Birth registration')
  expect(procedureText('Thủ tục đăng ký khai sinh', 'vi')).toBe('Thủ tục đăng ký khai sinh')
  for (const own of ['Khai sinh cho cháu', 'constructor']) expect(procedureText(own, 'en')).toBe(own)
})
