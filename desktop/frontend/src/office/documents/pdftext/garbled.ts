// Tells Vietnamese text from what a scanner that doesn't know the language, or an old font, has made of it.

/** More than half of all syllables have one of these letters, and no other language's software writes them. */
const vietnamese = /[ăđơưẠ-ỹ]/iu

/** Text in another language counts too, since only its picture can tell. Numbers and single letters don't count. */
export function isGarbled(text: string): boolean {
  const words = text.match(/\p{L}{2,}/gu) ?? []
  return words.filter((word) => vietnamese.test(word)).length < words.length / 5
}
