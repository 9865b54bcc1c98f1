// Every page that this officer can open, so that any search box can find it.
import { createContext, useContext } from 'react'
import { folded } from '../format/fold'

export type Place = {
  to: string
  label: string
  /** Further text by which a search finds it. It isn't shown. */
  keywords?: string | undefined
}

export const Places = createContext<Place[]>([])

export const usePlaces = () => useContext(Places)

const wordsOf = (text: string) => folded(text).match(/[\p{L}\p{N}]+/gu) ?? []

/** Whether each typed word begins a word of the text, ignoring accents and case. */
function matches(text: string, typed: string): boolean {
  const words = wordsOf(text)
  return wordsOf(typed).every((start) => words.some((word) => word.startsWith(start)))
}

/** A long title names its subject within about this many words. */
const subjectWords = 8

/** Whether the typed words name what a title is about, rather than being scattered over it. */
export const namesSubject = (title: string, typed: string) =>
  matches(wordsOf(title).slice(0, subjectWords).join(' '), typed)

export const findByLabel = <P extends Place>(places: P[], typed: string) =>
  places.filter(({ label }) => matches(label, typed))

/** Places that match by their own label hide those that match only by keywords. */
export function findPlaces<P extends Place>(places: P[], typed: string): P[] {
  const byLabel = findByLabel(places, typed)
  if (byLabel.length > 0) return byLabel
  return places.filter(({ label, keywords = '' }) => matches(`${label} ${keywords}`, typed))
}
