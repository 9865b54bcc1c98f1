// From paper to form: pasted text, a scan or a photo gives the person's fields, each beside where it was read.
import { Button, Checkbox, FileButton } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useEffect, useEffectEvent, useState, type KeyboardEvent } from 'react'
import { Problem } from '../../../base/api/problem'
import { useApi } from '../../../base/api/queries'
import { showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { InHeading } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Table, type Column } from '../../../base/ui/Table'
import css from './ai.module.css'
import { pictureOf } from './picture'
import { Suggested, SuggestionMark } from './Suggested'
import { useSuggests } from './switches'
import { type PaperField, suggestCalls } from './calls'
import { suggestTexts } from './texts'

type Kind = PaperField['field']

/** What was accepted, as a person would type it. `what` is the procedure's name. */
export type FromPaper = Partial<Record<Kind | 'what', string>>

/** `has` gives what a field of the form says now. */
type Props = { wanted: Kind[]; has: (field: Kind) => string; onAccept: (read: FromPaper) => void }

const longestText = 20_000

export function PaperReader(props: Props) {
  return useSuggests('paper') ? <Reader {...props} /> : null
}

function Reader({ wanted, has, onAccept }: Props) {
  const { t } = useWords(suggestTexts)
  const api = useApi(suggestCalls)
  const read = useMutation({
    mutationFn: async (paper: string | File) => {
      if (typeof paper === 'string') return api.readPaper({ text: paper.slice(0, longestText) })
      const picture = await pictureOf(paper)
      if (picture === null) throw new Problem('invalid', 0, t('ai.noPicture'))
      return api.readPaper({ picture })
    },
    gcTime: 0,
  })
  usePapers(read.mutate)
  const [opened, setOpened] = useState(false)
  const [typed, setTyped] = useState('') // by a scanner of QR codes, which ends with Enter
  const onKey = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || event.altKey || typed.trim() === '') return
    read.mutate(typed)
    setTyped('')
  }
  const found = read.data?.filter(({ field }) => wanted.includes(field))
  // What is read from a picture's text comes with a cut-out, and what is read from a QR code doesn't.
  const byCode = read.data?.some(({ cutout }) => cutout === undefined) === true
  const noCode = read.variables instanceof File && !read.isPending && !byCode
  const accept = (fields: PaperField[]) => {
    read.reset()
    onAccept(
      Object.fromEntries(
        fields.flatMap(({ field, value, name }) => [
          [field, field === 'born' ? showDate(value) : value],
          ...(name === undefined ? [] : [['what', name]]),
        ]),
      ) as FromPaper,
    )
  }
  return (
    <div className={css.stack}>
      <InHeading>
        <Button variant="subtle" aria-expanded={opened} loading={read.isPending} onClick={() => setOpened(!opened)}>
          {t('ai.paper')}
        </Button>
      </InHeading>
      {opened && (
        <div className={css.paper}>
          <input
            name="paper"
            value={typed}
            onChange={(event) => setTyped(event.currentTarget.value)}
            onKeyDown={onKey}
            aria-label={t('ai.paper')}
            placeholder={t('ai.paperHint')}
            autoFocus
            autoComplete="off"
          />
          <FileButton
            accept="image/*,application/pdf"
            onChange={(file) => file !== null && read.mutate(file)}
            inputProps={{
              name: 'paper-file',
              'aria-label': t('ai.choosePicture'),
              onClick: (event) => (event.currentTarget.value = ''),
            }}
          >
            {(button) => (
              <Button {...button} variant="default">
                {t('ai.choosePicture')}
              </Button>
            )}
          </FileButton>
        </div>
      )}
      {read.isError && <ProblemNote error={read.error} title={t('ai.notRead')} />}
      {noCode && <Note tone="wait" title={t('ai.noCode')} />}
      {found?.length === 0 && <Note tone="plain" title={t('ai.nothingRead')} alert />}
      {found !== undefined && found.length > 0 && (
        <Proposal key={read.submittedAt} found={found} has={has} onAccept={accept} onRefuse={read.reset} />
      )}
    </div>
  )
}

/**
 * Takes a file that is dropped or pasted anywhere. It also takes text that is pasted outside the form's fields, or
 * that has several lines and is pasted into a one-line field.
 */
function usePapers(take: (paper: string | File) => void) {
  const onEvent = useEffectEvent((event: ClipboardEvent | DragEvent) => {
    const data = 'clipboardData' in event ? event.clipboardData : event.dataTransfer
    if (data === null) return
    const text = data.getData('text/plain').trim()
    const { target } = event
    const inLine = target instanceof HTMLInputElement && target.name !== 'paper'
    // A browser doesn't show a dragged text before it is dropped.
    const hasText = text !== '' || (event.type === 'dragover' && data.types.includes('text/plain'))
    const meant = hasText && !(target instanceof HTMLTextAreaElement) && (!inLine || text.split('\n').length > 2)
    // Word and Excel copy a picture of the text along with it.
    if (!meant && (!data.types.includes('Files') || (event.type === 'paste' && text !== ''))) return
    event.preventDefault()
    const paper = meant ? text : data.files[0]
    if (event.type !== 'dragover' && paper !== undefined) take(paper)
  })
  useEffect(() => {
    const listener = (event: ClipboardEvent | DragEvent) => onEvent(event)
    const kinds = ['paste', 'drop', 'dragover'] as const
    for (const kind of kinds) window.addEventListener(kind, listener)
    return () => kinds.forEach((kind) => window.removeEventListener(kind, listener))
  }, [])
}

/** What is typed already is replaced only if the officer ticks it. */
function Proposal({
  found,
  has,
  onAccept,
  onRefuse,
}: {
  found: PaperField[]
  has: Props['has']
  onAccept: (fields: PaperField[]) => void
  onRefuse: () => void
}) {
  const { t, label } = useWords(suggestTexts)
  const [left, setLeft] = useState(() => found.map(({ field }) => field).filter((field) => has(field) !== ''))
  const columns: Column<PaperField>[] = [
    {
      id: 'field',
      header: t('ai.accept'),
      width: 'fit',
      cell: ({ field }) => (
        <Checkbox
          label={t(`ai.field.${field}`)}
          checked={!left.includes(field)}
          onChange={(event) =>
            setLeft(event.currentTarget.checked ? left.filter((other) => other !== field) : [...left, field])
          }
        />
      ),
    },
    {
      id: 'value',
      header: t('ai.mark'),
      cell: ({ field, name, value, suggested }) => (
        <>
          <b>{name ?? (field === 'born' ? showDate(value) : value)}</b> <SuggestionMark score={suggested.score} />
        </>
      ),
      detail: ({ field, suggested }) =>
        has(field) === '' ? label(suggested.why) : t('ai.typedAlready', { typed: has(field) }),
    },
    {
      id: 'source',
      header: t('ai.paper'),
      cell: ({ cutout, before, read }) =>
        cutout === undefined ? (
          <q>
            {before}
            <mark>{read}</mark>
          </q>
        ) : (
          <img src={`data:image/png;base64,${cutout}`} alt={read} />
        ),
    },
  ]
  return (
    <Suggested
      unmarked
      onAccept={() => onAccept(found.filter(({ field }) => !left.includes(field)))}
      onRefuse={onRefuse}
    >
      <div className={css.read}>
        <Table
          label={t('ai.paper')}
          columns={columns}
          rows={found}
          rowKey={({ field }) => field}
          rowProps={({ field }) => ({ 'data-read': field })}
          hideHeader
        />
      </div>
    </Suggested>
  )
}
