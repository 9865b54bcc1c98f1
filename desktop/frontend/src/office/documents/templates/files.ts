// Saving Word files.
import { useMutation } from '@tanstack/react-query'
import { bytesOf } from '../../../base/api/base64'
import { useApi } from '../../../base/api/queries'
import { useNotice } from '../../../base/ui/notices'
import { useWords } from '../../../base/i18n'
import { saveFile } from '../../../base/ui/saveFile'
import { type WordFile, type WordSource, templatesCalls } from './calls'
import { templatesFirstTexts } from './texts.first'

const mediaType = 'application/vnd.openxmlformats-officedocument.wordprocessingml.document'

export const saveWordFile = ({ content, name }: Pick<WordFile, 'content' | 'name'>) =>
  saveFile(new Blob([bytesOf(content)], { type: mediaType }), name)

/** Makes a Word file, and gives it to the browser's downloads. `hint` follows the notice. */
export function useSaveWord(hint?: string) {
  const { t } = useWords(templatesFirstTexts)
  const api = useApi(templatesCalls)
  const notice = useNotice()
  return useMutation({
    mutationFn: (source: WordSource) => api.wordFile(source),
    onSuccess: (file) => {
      saveWordFile(file)
      notice(t(file.skipped > 0 ? 'word.savedWithout' : 'word.saved', { name: file.name, n: file.skipped }), hint)
    },
  })
}
