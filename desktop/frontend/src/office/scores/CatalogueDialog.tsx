// Asks for a catalogue's workbook, its first month and the decision that issued it.
import { Input, NativeSelect, TextInput } from '@mantine/core'
import { useState } from 'react'
import { base64Of } from '../../base/api/base64'
import { useWrite } from '../../base/api/queries'
import type { CatalogueFile } from '../../base/api/scores'
import { useWords } from '../../base/i18n'
import { FormDialog } from '../../base/ui/Form'
import { FileChooser } from '../../feature/sheets/FileChooser'
import { isYear, periodName, periodsUntil, useThisMonth } from './periods'

type Props = { title: string; send: (file: CatalogueFile) => Promise<unknown>; onClose: () => void }

export function CatalogueDialog({ title, send, onClose }: Props) {
  const { t } = useWords()
  const thisMonth = useThisMonth() ?? ''
  const [file, setFile] = useState<File>()
  const [month, setMonth] = useState<string>()
  const [basis, setBasis] = useState('')
  const months = periodsUntil(`${Number(thisMonth.slice(0, 4)) + 1}-01`).filter((period) => !isYear(period))
  const upload = useWrite(
    ['records', 'scores'],
    async (workbook: File) => send({ from: `${month ?? thisMonth}-01`, basis, content: await base64Of(workbook) }),
    { onSuccess: onClose },
  )
  return (
    <FormDialog
      title={title}
      onClose={onClose}
      mutation={upload}
      disabled={file === undefined || basis.trim() === ''}
      onSubmit={() => file && upload.mutate(file)}
    >
      <Input.Wrapper label={t('scores.file')} description={t('scores.fileHint')} labelElement="div" required>
        <p>
          <FileChooser pick={(chosen) => setFile(chosen ?? file)} first={file === undefined} disabled={false} />{' '}
          {file?.name}
        </p>
      </Input.Wrapper>
      <NativeSelect
        label={t('scores.from')}
        value={month ?? thisMonth}
        data={months.map((value) => ({ value, label: periodName(value, t) }))}
        onChange={(event) => setMonth(event.currentTarget.value)}
      />
      <TextInput
        label={t('scores.decision')}
        required
        maxLength={300}
        value={basis}
        onChange={(event) => setBasis(event.currentTarget.value)}
      />
    </FormDialog>
  )
}
