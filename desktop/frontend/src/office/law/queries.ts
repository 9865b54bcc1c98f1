import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { copyText } from '../../base/ui/clipboard'
import { useNotice } from '../../base/ui/notices'
import { lawCalls, lawKey, type LawText } from './calls'
import { citationOf, type Place } from './Quotation'
import { lawTexts } from './texts'

/** A text's articles come after its record, and their arrival changes no record. */
export const whileMissing = (texts: LawText[] = []) => texts.some(({ missing }) => missing === true) && 5_000

export function useLibrary() {
  return useQuery({
    queryKey: [...lawKey, 'library'],
    queryFn: useApi(lawCalls).lawLibrary,
    refetchInterval: ({ state }) => whileMissing(state.data?.texts),
  })
}

export const useProposals = () =>
  useQuery({ queryKey: [...lawKey, 'proposals'], queryFn: useApi(lawCalls).lawProposals })

/** Copies a citation, and then the quoted words. */
export function useCopyCitation() {
  const { t } = useWords(lawTexts)
  const notice = useNotice()
  return async (text: LawText, place: Place, words: string) => {
    const copied = await copyText(`${citationOf(text, place)}:\n“${words}”`)
    notice(t(copied ? 'library.copied' : 'library.notCopied'))
  }
}
