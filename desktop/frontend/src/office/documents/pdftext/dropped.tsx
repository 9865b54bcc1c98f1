// Takes the files that are dropped on the incoming register's list or on its form.
import { Button, FileButton } from '@mantine/core'
import { useEffect, useState } from 'react'
import { useSuggests } from '../../dossiers/suggest/switches'
import { useWords } from '../../../base/i18n'
import { navigate, paths } from '../../../base/ui/router'
import { useIncoming } from '../../../feature/record/useUpload'
import { incoming } from '../numbering/doubts'
import css from './reading.module.css'
import { readingTexts } from './texts'

/** The files on their way from the list to the form. */
let handedOver: File[] = []

/** Opens the form with the files that are dropped on the list. */
export function DropOnList() {
  useIncoming(useSuggests('paper'), (files) => {
    handedOver = files
    navigate(paths.new(incoming))
  })
  return null
}

export function useDroppedFiles(collection: string) {
  const [files, setFiles] = useState(() => (collection === incoming ? handedOver : []))
  useEffect(() => {
    handedOver = []
  }, [])
  return { files, add: (more: File[]) => setFiles((last) => [...last, ...more]) }
}

export function DropInvitation({ add }: { add: (files: File[]) => void }) {
  const { t } = useWords(readingTexts)
  const reads = useSuggests('paper')
  const over = useIncoming(reads, add)
  if (!reads) return null
  return (
    <p className={css.invitation} data-over={over || undefined}>
      {t('reading.invite')}{' '}
      <FileButton multiple accept="application/pdf" onChange={add} inputProps={{ 'aria-label': t('reading.choose') }}>
        {(button) => (
          <Button {...button} variant="default" size="compact-sm">
            {t('reading.choose')}
          </Button>
        )}
      </FileButton>
    </p>
  )
}
