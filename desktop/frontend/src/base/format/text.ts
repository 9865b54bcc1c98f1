// Small changes to text for display.

export const capital = (text: string) => text.charAt(0).toUpperCase() + text.slice(1)

export const lowerFirst = (text: string) => text.charAt(0).toLowerCase() + text.slice(1)

/** The parts that aren't empty, with a dot between them. */
export const dotted = (...parts: (string | number | false | null | undefined)[]) => parts.filter(Boolean).join(' · ')

/** Cuts a text to at most so many characters, the ellipsis included. */
export const shortened = (text: string, most: number) => (text.length > most ? `${text.slice(0, most - 1)}…` : text)
