// The tour's page and each node have their own origins, so what they share travels in the links' fragments.
import { chosenLanguage, rememberLanguage } from '../../base/i18n'

const storageKey = 'vungxa.tour'
const seenKey = 'vungxa.tour.seen'

/** The link of the tour's page that opened this tab, and the stop that it was opened at, if any. */
type Visit = { link: string; stop: string | null }

/** Notes what a link to or from the tour's page carries. */
export function takeVisit(location: Location, history: History): void {
  const fragment = new URLSearchParams(location.hash.slice(1))
  const [link, language] = [fragment.get('tour') ?? '', fragment.get('lang')]
  if (/^http:\/\/(127(\.\d{1,3}){3}|\[::1\])(:\d{1,5})?\/tour#key=\w+$/.test(link))
    sessionStorage.setItem(storageKey, JSON.stringify({ link, stop: fragment.get('stop') }))
  if (language === 'vi' || language === 'en') {
    rememberLanguage(language)
    fragment.delete('lang') // A reload must not undo a later choice.
    history.replaceState(null, '', `#${fragment}`)
  }
}

export const readVisit = () => JSON.parse(sessionStorage.getItem(storageKey) ?? 'null') as Visit | null

/** The stops that this tab has been at. Only the tour's page keeps them. */
export const seenStops = () => sessionStorage.getItem(seenKey)?.split(' ') ?? []

export const noteStop = (id: string) => sessionStorage.setItem(seenKey, [...new Set([...seenStops(), id])].join(' '))

/** The parts of a fragment, with the language if somebody has chosen one. */
export function withLanguage(parts: Record<string, string>): string {
  const lang = chosenLanguage()
  return String(new URLSearchParams(lang === null ? parts : { ...parts, lang }))
}

/** Opens the hamlet's phone in a window of its size, by way of the tour's page at `link`. */
export const openPhone = (link: string) => void open(`${link}&next=phone`, '_blank', 'width=360,height=680')
