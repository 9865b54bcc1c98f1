// Word files travel as base64 in JSON.
import { useMutation } from '@tanstack/react-query'
import { useApi } from '../api/queries'
import type { WordFile, WordSource } from '../api/word'
import { useNotice } from '../app/notices'
import { useWords } from '../i18n'
import { saveFile } from '../ui/saveFile'

const mediaType = 'application/vnd.openxmlformats-officedocument.wordprocessingml.document'

export const bytesOf = (base64: string) => Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0))

export async function base64Of(file: Blob): Promise<string> {
  const bytes = new Uint8Array(await file.arrayBuffer())
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
}

export const saveWordFile = ({ content, name }: WordFile) =>
  saveFile(new Blob([bytesOf(content)], { type: mediaType }), name)

/** Makes a Word file, and gives it to the browser's downloads. `hint` follows the notice. */
export function useSaveWord(hint?: string) {
  const { t } = useWords()
  const api = useApi()
  const notice = useNotice()
  return useMutation({
    mutationFn: (source: WordSource) => api.wordFile(source),
    onSuccess: (file) => {
      saveWordFile(file)
      notice(t(file.skipped > 0 ? 'word.savedWithout' : 'word.saved', { name: file.name, n: file.skipped }), hint)
    },
  })
}
