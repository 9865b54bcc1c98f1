// The capitals of a person's name.

/** Small letters, with the apostrophes and hyphens of names such as h'bia and y-blă. */
const lowerCaseName = /^[\p{Ll}\p{M}\s'’‘ʼ`´.-]+$/u
const twoParts = /\p{Ll}\p{M}*[^\p{Ll}\p{M}]+\p{Ll}/u
/** "Không có" and "chưa rõ" stand where there is no name. */
const saysNobody = /^\s*(kh[ôo]ng|ch[ưu]a) (c[óo]|r[õo]|bi[ếe]t|x[áa]c)(\s|$)/u
/** A word's first letter, and the next one too if only a sign divides them: H'Bia and Y-Blă, but Cơ-lâu. */
const initials = /(?<!\S)\p{Ll}\p{M}*(?:['’‘ʼ`´.-]\p{Ll})?/gu

/** Returns a name that was typed without any capital with its capitals, and null for any other text. */
export function withCapitals(typed: string): string | null {
  if (!lowerCaseName.test(typed) || !twoParts.test(typed) || saysNobody.test(typed.normalize())) return null
  return typed.replace(initials, (letters) => letters.toUpperCase())
}
