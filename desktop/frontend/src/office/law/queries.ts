import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { copyText } from '../../base/ui/clipboard'
import { useNotice } from '../../base/ui/notices'
import { lawCalls, lawKey, type LawHit, type LawText } from './calls'
import { sourceOf } from './Quotation'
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

type Place = Pick<LawHit, 'number' | 'heading' | 'shown' | 'within'>

/** Copies a citation as a document has it: the clause, the article and the text, and then the quoted words. */
export function useCopyCitation() {
  const { t } = useWords(lawTexts)
  const notice = useNotice()
  return async (text: LawText, { number, heading, shown, within }: Place, words: string) => {
    const place = number === undefined ? [heading] : [shown && `khoản ${shown.join(' và ')}`, `Điều ${number}`]
    const copied = await copyText(`${[...place, sourceOf(text, within)].filter(Boolean).join(' ')}:\n“${words}”`)
    notice(t(copied ? 'library.copied' : 'library.notCopied'))
  }
}
