// Asks for a catalogue's workbook, its first month and the decision that issued it.
import { Box, Input, NativeSelect, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { base64Of } from '../../base/api/base64'
import { useWrite } from '../../base/api/queries'
import { showDecimal } from '../../base/format/number'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { FormDialog } from '../../base/ui/Form'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { Table, type Column } from '../../base/ui/Table'
import { ImportTabs } from '../imports/ImportTabs'
import { FileChooser } from '../imports/FileChooser'
import { FileNotes } from '../imports/FileNotes'
import { isYear, periodName, periodsUntil, useThisMonth } from './periods'
import type { CatalogueFile, CataloguePreview } from './calls'
import { scoresTexts } from './texts'

type Props = {
  title: string
  submitLabel?: string
  look: (content: string) => Promise<CataloguePreview>
  send: (file: CatalogueFile) => Promise<unknown>
  onClose: () => void
}

export function CatalogueDialog({ look, send, onClose, ...words }: Props) {
  const { t } = useWords(scoresTexts)
  const thisMonth = useThisMonth() ?? ''
  const preview = useMutation({ gcTime: 0, mutationFn: async (chosen: File) => look(await base64Of(chosen)) })
  const file = preview.variables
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
      {...words}
      size="xl"
      onClose={onClose}
      mutation={upload}
      disabled={!preview.isSuccess || basis.trim() === ''}
      onSubmit={() => file && upload.mutate(file)}
    >
      <Input.Wrapper label={t('scores.file')} description={t('scores.fileHint')} labelElement="div" required>
        <Box mt={6}>
          <FileChooser
            pick={(chosen) => chosen !== null && preview.mutate(chosen)}
            first={file === undefined}
            disabled={false}
          />{' '}
          {file?.name}
        </Box>
      </Input.Wrapper>
      {preview.isPending && <Reading />}
      {preview.isError && <ProblemNote error={preview.error} title={t('sheets.unreadable')} />}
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
      {preview.isSuccess && <Found preview={preview.data} />}
    </FormDialog>
  )
}

function Found({ preview: { products, warnings, notes } }: { preview: CataloguePreview }) {
  const { t, language } = useWords(scoresTexts)
  const columns: Column<(typeof products)[number]>[] = [
    { id: 'name', header: t('scores.product'), value: ({ code, name }) => dotted(code, name) },
    { id: 'factor', header: t('scores.factor'), kind: 'number', value: ({ factor }) => showDecimal(factor, language) },
  ]
  const table = <Table label={t('scores.product')} columns={columns} rows={products} rowKey={(_, index) => index} />
  return (
    <ImportTabs
      questions={{
        count: warnings.length,
        label: t('scores.toCheck'),
        content: <FileNotes notes={warnings} tone="wait" />,
      }}
      added={{ count: products.length, label: t('scores.product'), content: table }}
      notes={<FileNotes notes={notes} />}
    />
  )
}
