// The button that chooses a list: a workbook, a Word file or a CSV file.
import { Button, FileButton } from '@mantine/core'
import { useRef } from 'react'
import { useWords } from '../../base/i18n'
import { importsTexts } from './texts'

type Props = {
  pick: (file: File | null) => void
  /** No file is shown yet. */
  first: boolean
  disabled: boolean
}

export function FileChooser({ pick, first, disabled }: Props) {
  const { t } = useWords(importsTexts)
  const reset = useRef<() => void>(null)
  const take = (file: File | null) => {
    pick(file)
    reset.current?.() // or the same file couldn't be chosen again
  }
  return (
    <FileButton
      onChange={take}
      resetRef={reset}
      accept=".xlsx,.xlsm,.xls,.docx,.doc,.csv,.tsv,.txt,.htm,.html"
      inputProps={{ 'aria-label': t('sheets.choose') }}
    >
      {(props) => (
        <Button {...props} variant={first ? 'filled' : 'default'} disabled={disabled}>
          {t(first ? 'sheets.choose' : 'sheets.another')}
        </Button>
      )}
    </FileButton>
  )
}
