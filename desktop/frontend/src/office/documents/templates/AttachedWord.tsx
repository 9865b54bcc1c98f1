// The preview of a Word file that was dropped on a record.
import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useApi } from '../../../base/api/queries'
import type { Rec, RecordFile } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { WordSheets } from './WordSheets'
import { recordTexts } from '../../../feature/record/texts'
import { templatesFirstTexts } from './texts.first'

/** A larger file would keep an old PC busy for too long. */
const maxBytes = 2 * 1024 * 1024

/** The node hasn't checked an attachment as it checks a template, so it is drawn only on request. */
export function AttachedWord({ record, file }: { record: Rec; file: RecordFile }) {
  const { t } = useWords(recordTexts, templatesFirstTexts)
  const api = useApi()
  const read = useMutation({ mutationFn: () => api.fileContent(record.collection, record.id, file.hash) })
  if (!/\.docx$/i.test(file.name) || !file.here || file.locked === true || file.size > maxBytes) return null
  if (read.isSuccess) return <WordSheets content={read.data} />
  return (
    <div>
      {read.isError && <ProblemNote error={read.error} title={t('files.unread')} />}
      <Button variant="default" onClick={() => read.mutate()}>
        {t('word.look')}
      </Button>
    </div>
  )
}
