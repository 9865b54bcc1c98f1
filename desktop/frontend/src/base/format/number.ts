// Numbers by Vietnamese or English habit. The locale is always named: a machine
// whose own locale is "C" must not decide, or fail.
import type { Language } from '../i18n'

const locales: Record<Language, string> = { vi: 'vi-VN', en: 'en-GB' }

/** Making a format costs far more than using it. */
const formats: Record<Language, Intl.NumberFormat[]> = { vi: [], en: [] }

function show(n: number, language: Language, maximumFractionDigits: number): string {
  formats[language][maximumFractionDigits] ??= new Intl.NumberFormat(locales[language], { maximumFractionDigits })
  return formats[language][maximumFractionDigits].format(n)
}

export function showCount(n: number, language: Language): string {
  return show(n, language, 0)
}

/** A decimal field's value, with all of its places. */
export function showDecimal(n: number, language: Language): string {
  return show(n, language, 4)
}

/** Bytes as people know sizes of files: units of 1024. */
export function showBytes(n: number, language: Language): string {
  const units = ['B', 'KB', 'MB', 'GB', 'TB']
  let at = 0
  for (; n >= 1024 && at < units.length - 1; at++) n /= 1024
  const maximumFractionDigits = n < 10 && at > 0 ? 1 : 0
  return `${show(n, language, maximumFractionDigits)} ${units[at]}`
}
