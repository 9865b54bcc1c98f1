// What the centre's figures cover, and as of when: of one province, or of all.
import { showCount } from '../../base/format/number'
import { capital } from '../../base/format/text'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import type { Cover, Reach } from './calls'
import { overviewTexts } from './texts'

function useCoverWords() {
  const { t, language } = useWords(overviewTexts)
  const communes = ({ heard, communes: all }: Cover) => ({
    n: showCount(heard, language),
    all: showCount(all, language),
  })
  const completeness = ({ complete = 0, joined = 0 }: Cover) =>
    joined === 0
      ? ''
      : t('centre.cover.complete', { n: showCount(complete, language), all: showCount(joined, language) })
  const doubts = ({ missing, unsent }: Reach, cover: Cover, one: boolean) => {
    const { outdated = 0 } = cover
    const silent = missing.filter(({ connected }) => !connected).map(({ name }) => name)
    return [
      silent.length > 0 &&
        (one ? t('centre.cover.silent') : t('centre.cover.silentOnes', { names: silent.join(', ') })),
      outdated === 0 && cover.since_ms > 0 && t('centre.cover.since', { at: showMoment(cover.since_ms) }),
      outdated > 0 && (one ? t('centre.cover.outdated') : t('centre.cover.outdatedOnes', { n: outdated })),
      unsent > 0 && t('centre.cover.unsent', { n: showCount(unsent, language) }),
      unsent > 0 && !one && t('centre.cover.ranges'),
      cover.unread > 0 && t('centre.cover.unread', { n: cover.unread }),
      cover.differs && t('centre.cover.differs'),
    ].filter((doubt) => doubt !== false)
  }
  return { t, communes, completeness, doubts }
}

/** One province in a line of its table; empty but at the centre. */
export function useCoverText() {
  const { t, communes, completeness, doubts } = useCoverWords()
  return (reach: Reach) => {
    const { cover } = reach
    if (cover === undefined) return ''
    if (cover.provinces === 0) return t('centre.cover.nothing')
    return [
      t('centre.cover.one', { ...communes(cover), at: showMoment(cover.as_of_ms) }),
      completeness(cover),
      ...doubts(reach, cover, true),
    ]
      .filter(Boolean)
      .join('; ')
  }
}

/** Undefined but at the centre. With `directed`, the line is about a directive's provinces only. */
export function useCountryCover(reach: Reach, directed: boolean) {
  const { t, communes, completeness, doubts } = useCoverWords()
  const { cover } = reach
  if (cover === undefined) return undefined
  const open = doubts(reach, cover, false)
  const counts = { provinces: cover.provinces, ...communes(cover), at: showMoment(cover.as_of_ms) }
  const line = t(directed ? 'centre.cover.directed' : 'centre.cover.all', counts)
  return {
    line: cover.provinces === 0 ? t('centre.cover.none') : line,
    short: t('centre.cover.short', counts),
    complete: open.length === 0 && cover.complete === cover.communes,
    caveats: [completeness(cover), ...open].filter(Boolean).map((text) => `${capital(text)}.`),
  }
}
