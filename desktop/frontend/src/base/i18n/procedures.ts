// Procedures, their papers and their fees are stored and printed in Vietnamese. The page can show ours in English.
import { currentLanguage, englishProcedures } from '.'

/** A built-in procedure's name, paper or note in the page's language. Any other text stays as it is. */
export function procedureText(text: string, language = currentLanguage()): string {
  return language === 'en' ? (englishProcedures.get(text) ?? text) : text
}
