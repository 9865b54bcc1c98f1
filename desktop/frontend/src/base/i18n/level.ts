// The centre has a province's pages, one level up: where they say commune and province, it says province and centre.
// A pack without dossiers has its own word for a record.
// Only the page's own texts are reworded, before names and users' texts are inserted into them.

export type Language = 'vi' | 'en'
export type Tree = { [key: string]: string | Tree }

/** The sections whose texts both levels share. */
const shared = [
  'access',
  'addresses',
  'attention',
  'directives',
  'figures',
  'handback',
  'invite',
  'lost',
  'members',
  'offices',
  'other',
  'picker',
  'reports',
  'rollback',
  'rules',
  'settings',
  'watch',
]

/** A form is filled in by communes, even when the centre asks for it. */
const aboutCommunes = ['reports.willFill', 'reports.tie.hand', 'reports.tie.older', 'reports.tie.unconfirmed']

/** A phrase stands before the words that it contains. One that maps to itself is no level of government. */
const vocabulary: Record<Language, Record<string, string>> = {
  vi: {
    'xã hội': 'xã hội',
    'cả tỉnh': 'cả nước',
    'toàn tỉnh': 'cả nước',
    'xã, phường': 'tỉnh, thành phố',
    xã: 'tỉnh',
    tỉnh: 'trung ương',
  },
  en: {
    'whole province': 'whole country',
    'a province': 'the centre',
    province: 'centre',
    provincial: 'central',
    communes: 'provinces',
    commune: 'province',
    'an office': 'a province',
    offices: 'provinces',
  },
}

/** Rewords one text. The names of its placeholders stay. */
export const raise = (text: string, language: Language) => reword(text, vocabulary[language])

function reword(text: string, words: Record<string, string>): string {
  const pattern = new RegExp(`(?<!\\p{L}|\\{\\{)(?:${Object.keys(words).join('|')})(?!\\p{L})`, 'giu')
  return text.replace(pattern, (found) => {
    const word = words[found.toLowerCase()] ?? found
    return found === found.toLowerCase() ? word : word.charAt(0).toUpperCase() + word.slice(1)
  })
}

/** Whatever has "centre" in its key was written with the centre in mind, and stays as it is. */
function rewordAll(texts: Tree, change: (text: string) => string, prefix = ''): Tree {
  return Object.fromEntries(
    Object.entries(texts)
      .filter(([key]) => !/centre/i.test(key) && !aboutCommunes.includes(prefix + key))
      .map(([key, text]) => [
        key,
        typeof text === 'string' ? change(text) : rewordAll(text, change, `${prefix}${key}.`),
      ]),
  )
}

/** What replaces these texts at the centre, in order: the reworded ones, and then their own section `atCentre`. */
export function centreTexts({ atCentre, ...texts }: Tree, language: Language): Tree[] {
  const ofBothLevels = Object.fromEntries(Object.entries(texts).filter(([section]) => shared.includes(section)))
  return [rewordAll(ofBothLevels, (text) => raise(text, language)), typeof atCentre === 'object' ? atCentre : {}]
}

/** Phrases of the counter's work, and what a pack without dossiers says in their place. */
const withoutDossiers = {
  'hồ sơ giấy': 'sổ giấy',
  'hạn trả hồ sơ': 'thời hạn',
  'trả hôm nay': 'hạn hôm nay',
  'thủ tục, danh mục': 'danh mục',
  'thủ tục, phí và lịch': 'lịch',
  'thủ tục, thời hạn, phí, lịch, mẫu phiếu': 'thời hạn, lịch',
  'procedures and lists': 'lists',
  'procedures, terms, fees, calendars, slips': 'terms, calendars',
}

/** Rewords one text for a pack that has its own word for a record. */
export const withRecordWord = (text: string, word: string) =>
  reword(text, { ...withoutDossiers, 'hồ sơ': word, dossiers: `${word}s`, dossier: word })

/** What replaces these texts under such a pack. */
export const packTexts = (texts: Tree, word: string) => rewordAll(texts, (text) => withRecordWord(text, word))
