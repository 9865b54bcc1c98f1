// The two columns of a draft's page: its form, and beside them the page that Word would print.
import { Button } from '@mantine/core'
import { useState, type ReactNode } from 'react'
import { useRights, useSignedIn, useWithheld } from '../../../base/api/queries'
import type { Rec, Values } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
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
  const { t } = useWords(outgoingTexts)
  const { record } = shown
  const me = useSignedIn()?.officer.id
  // Who may sign somebody else's draft comes to read it.
  const reads = record?.moves?.some(({ id }) => id === 'sign') === true && record.values.NguoiSoan !== me
  const [chosen, setChosen] = useState<boolean | null>(null)
  const large = chosen ?? reads
  return (
    <div className={css.beside} data-large={large}>
      <div className={css.column}>{children}</div>
      <Preview {...shown}>
        <Button variant="subtle" size="compact-sm" className={css.size} onClick={() => setChosen(!large)}>
          {t(large ? 'outgoing.showForm' : 'picture.enlarge')}
        </Button>
      </Preview>
    </div>
  )
}

export function Preview({ record, values, children }: Props & { children?: ReactNode }) {
  const { t } = useWords(outgoingTexts)
  return (
    <div className={css.preview}>
      {children}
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
