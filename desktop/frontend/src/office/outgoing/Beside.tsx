// The two columns of a draft's page: its form, and beside them the page that Word would print.
import type { ReactNode } from 'react'
import { useRights, useWithheld } from '../../base/api/queries'
import type { Rec, Values } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { useSaveWord } from '../templates/files'
import { WordPreview } from '../templates/WordPreview'
import css from './outgoing.module.css'
import { outgoing } from './proposals'
import { outgoingTexts } from './texts'

type Props = {
  record: Rec | null
  /** What is typed and not saved yet. */
  values: Values
}

export function Beside({ children, ...shown }: Props & { children: ReactNode }) {
  return (
    <div className={css.beside}>
      <div className={css.column}>{children}</div>
      <Preview {...shown} />
    </div>
  )
}

export function Preview({ record, values }: Props) {
  const { t } = useWords(outgoingTexts)
  return (
    <div className={css.preview}>
      {(record?.files?.length ?? 0) > 0 && <Note tone="plain">{t('outgoing.hasFiles')}</Note>}
      <WordPreview collection={outgoing} record={record?.id} values={values} />
    </div>
  )
}

export function useOpenInWord() {
  const save = useSaveWord()
  const { may } = useRights()
  const withheld = useWithheld(outgoing, 'export')
  return {
    allowed: may('write') || !withheld,
    open: async ({ id }: Rec) => {
      await save.mutateAsync({ collection: outgoing, record: id })
    },
  }
}
