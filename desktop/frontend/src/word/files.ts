// Saving Word files.
import { useMutation } from '@tanstack/react-query'
import { bytesOf } from '../api/base64'
import { useApi } from '../api/queries'
import type { WordFile, WordSource } from '../api/word'
import { useNotice } from '../app/notices'
import { useWords } from '../i18n'
import { saveFile } from '../ui/saveFile'

const mediaType = 'application/vnd.openxmlformats-officedocument.wordprocessingml.document'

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
