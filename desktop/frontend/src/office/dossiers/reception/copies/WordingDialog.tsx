// Shows an entry's attestation, lets the officer adjust it for this one sheet, and prints it.
import { Button, Textarea } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../../../base/api/queries'
import type { CollectionProps, Rec, Values } from '../../../../base/api/types'
import { useKeptDraft } from '../../../../base/drafts/useKeptDraft'
import { useWords } from '../../../../base/i18n'
import { FormDialog } from '../../../../base/ui/Form'
import { OnPaper } from '../../../../base/ui/Paper'
import { paths } from '../../../../base/ui/router'
import { shortNumber } from './count'
import css from './register.module.css'
import { books, dayOf, fillWording } from './wording'
import { copiesCalls } from './calls'
import { copiesTexts } from './texts'

type Props = CollectionProps & { record: Rec }

/** For the page of a record. It draws nothing unless the record is in a book of certification. */
export function WordingButton(props: Props) {
  const { t } = useWords(copiesTexts)
  const [opened, setOpened] = useState(false)
  if (books[props.collection.id] === undefined || props.record.commune !== undefined) return null
  return (
    <>
      <Button variant="default" onClick={() => setOpened(true)}>
        {t('copies.wording.print')}
      </Button>
      {opened && <WordingDialog {...props} close={() => setOpened(false)} />}
    </>
  )
}

export function WordingDialog({ collection, record, close }: Props & { close: () => void }) {
  const { t, language } = useWords(copiesTexts)
  const api = useApi(copiesCalls)
  const day = dayOf(collection, record)
  const office = useQuery({
    queryKey: ['records', collection.id, 'next', day],
    queryFn: () => api.nextCopy(collection.id, day),
  })
  const wordings = office.data?.attestation_wordings as Values | undefined
  const title = t('copies.wording.title', { number: shortNumber(record.values[collection.code ?? ''], language) })
  const [{ typed }, setTyping, draft] = useKeptDraft<{ typed: string | null }>(
    { typed: null },
    { name: `wording.${record.id}`, register: collection.id, title, address: paths.record(collection.id, record.id) },
  )
  const wording = wordings?.[books[collection.id]?.setting ?? '']
  const filled = typeof wording === 'string' && office.data ? fillWording(wording, collection, record, office.data) : ''
  const text = typed ?? filled
  const [editing, setEditing] = useState(false)
  return (
    <FormDialog
      title={title}
      size="xl"
      onClose={close}
      onSubmit={() => {
        window.print()
        draft.saved()
      }}
      draft={draft}
      error={office.error}
      submitLabel={t('copies.wording.submit')}
      submitProps={{ 'data-autofocus': true }}
      cancelLabel={t('copies.wording.close')}
    >
      {editing || typed !== null ? (
        <Textarea
          label={t('copies.wording.text')}
          description={t('copies.wording.hint')}
          autosize
          autoFocus={editing}
          maxRows={16}
          lang="vi"
          value={text}
          onChange={(event) => setTyping({ typed: event.currentTarget.value })}
        />
      ) : (
        <div className={css.preview}>
          <Wording text={text} />
          <Button variant="subtle" size="compact-sm" onClick={() => setEditing(true)}>
            {t('copies.wording.edit')}
          </Button>
        </div>
      )}
      {wordings?.CanCu && (
        <details>
          <summary>{t('copies.wording.basis')}</summary>
          {String(wordings.CanCu)}
        </details>
      )}
      <OnPaper>
        <Wording text={text} />
      </OnPaper>
    </FormDialog>
  )
}

/** A filled wording, laid out as it is printed. */
export function Wording({ text }: { text: string }) {
  return (
    <div className={css.wording} lang="vi">
      {text.split('\n').map((line, i) => (
        <Line key={i} line={line} />
      ))}
    </div>
  )
}

/** A line with "|" is a row of places to sign. */
function Line({ line }: { line: string }) {
  if (!line.includes('|')) return <p data-heading={line === 'Chứng thực' || undefined}>{line}</p>
  return (
    <div className={css.signatures}>
      {line.split('|').map((signer, i) => (
        <p key={i}>{signer.trim().replace(' (', '\n(')}</p>
      ))}
    </div>
  )
}
