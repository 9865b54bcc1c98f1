// Registers dropped files one after the other: the filled-in form on the left, and the document beside it.
import { Button } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Problem } from '../../../base/api/problem'
import { useAcceptRecord, useApi, useRecord } from '../../../base/api/queries'
import type { CollectionProps, Rec } from '../../../base/api/types'
import { shortened } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { textIn } from '../../../base/schema/fields'
import { LeaveDialog } from '../../../base/ui/LeaveDialog'
import { Note } from '../../../base/ui/Note'
import { Page } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { navigate, paths, useLeaveGuard } from '../../../base/ui/router'
import { arrivalNumber } from '../numbering/doubts'
import { isPhoto } from '../../../feature/record/photos'
import { PhotosDialog } from '../../../feature/record/PhotosDialog'
import { RecordForm } from '../../../feature/record/RecordForm'
import { usePhotoOffer } from '../../../feature/record/usePhotoOffer'
import type { Handover } from '../../../feature/record/useRecordForm'
import { maxBytes, useIncoming } from '../../../feature/record/useUpload'
import { Signatures } from '../signatures/Signatures'
import { deadlinesIn } from './deadline'
import { attach, changedAfterSigning, idOf, once, registeredAs, useReading, valuesOf } from './queries'
import type { Reading } from './read'
import css from './reading.module.css'
import { Sheet } from './Sheet'
import { recordTexts } from '../../../feature/record/texts'
import { readingTexts } from './texts'

type Props = CollectionProps & {
  files: File[]
  add: (files: File[]) => void
  /** What she had typed before she added the files. The first file's form continues it. */
  carried?: Handover | null
  /** Is called after the last file, with the last document that was saved. */
  onSaved: (record: Rec) => void
}

export function ReadingPage({ schema, collection, files, add, carried = null, onSaved }: Props) {
  const { t, label } = useWords(readingTexts)
  const [done, setDone] = useState(0)
  const [attached, setAttached] = useState(-1) // The last file that was attached may still be on show.
  const [last, setLast] = useState<Rec | null>(null)
  const file = files[done]
  const { data: reading, error } = useReading(file)
  useReading(reading ? files[done + 1] : undefined) // The next one is ready by the time she has checked this one.
  useIncoming(true, add)
  const next = (saved: Rec | null) => {
    const newest = saved ?? last
    setLast(newest)
    if (done + 1 < files.length) setDone(done + 1)
    else if (newest === null) navigate(paths.list(collection.id), { unguarded: true })
    else onSaved(newest)
  }
  return (
    <Page
      title={t('record.new', { what: label(collection.label) })}
      lead={
        <span role="status">
          {t('reading.place', { n: done + 1, total: files.length, name: shortened(file?.name ?? '', longestName) })}
          {last !== null && <JustSaved record={last} />}
        </span>
      }
      back={{ to: paths.list(collection.id), label: label(collection.label) }}
      focus={false}
      width="full"
    >
      {error && <ProblemNote error={error} />}
      {file && reading ? (
        <ChosenFile
          key={done}
          names={files.map(({ name }) => name)}
          {...{ schema, collection, file, reading, last, next }}
          carried={done === 0 ? carried : null}
          onAttached={() => setAttached(done)}
        />
      ) : (
        !error && <p aria-busy>{t('reading.busy')}</p>
      )}
      <AskBeforeLosing files={files.slice(Math.max(done, attached + 1))} />
    </Page>
  )
}

const longestName = 70
const mostNamed = 5

/** A browser can't keep dropped files for later, so leaving them behind asks first. */
function AskBeforeLosing({ files }: { files: File[] }) {
  const { t } = useWords(readingTexts)
  const guard = useLeaveGuard(files.length > 0)
  return (
    <LeaveDialog guard={guard} title={t('reading.waiting', { n: files.length })} leaveLabel={t('reading.leave')}>
      <ul className={css.waiting}>
        {files.slice(0, mostNamed).map((file, i) => (
          <li key={i}>{shortened(file.name, longestName)}</li>
        ))}
        {files.length > mostNamed && <li>{t('reading.more', { n: files.length - mostNamed })}</li>}
      </ul>
      <p>{t('reading.waitingHint')}</p>
    </LeaveDialog>
  )
}

/** The clerk writes the arrival number on the paper. It may come a moment after the save. */
function JustSaved({ record }: { record: Rec }) {
  const { t } = useWords(readingTexts)
  const now = useRecord(record.collection, record.id).data ?? record
  const name = textIn(now.values, 'SoVanBan') || now.title.slice(0, 30)
  return <strong> · {t('reading.saved', { name, number: arrivalNumber(now.values) })}</strong>
}

type FileProps = CollectionProps & {
  file: File
  reading: Reading
  last: Rec | null
  carried: Handover | null
  onAttached: () => void
  next: (saved: Rec | null) => void
}

/** Offers a photo's smaller copy first, so that an earlier entry is looked up by what would be attached. */
function ChosenFile({ names, file, ...rest }: FileProps & { names: string[] }) {
  const { offerCopy, offer } = usePhotoOffer()
  const chosen = useQuery({
    ...once,
    queryKey: ['reading', idOf(file), 'chosen'],
    queryFn: async () =>
      file.size <= maxBytes && (await isPhoto(file, names))
        ? new Promise<File | null>((resolve) => offerCopy(file, resolve))
        : file,
  })
  const { t } = useWords(readingTexts)
  const skip = () => {
    offer.onCancel()
    rest.next(null)
  }
  if (offer.photos.length > 0) return <PhotosDialog {...offer} onCancel={skip} />
  if (chosen.isPending || chosen.data === null) return <p aria-busy>{t('reading.busy')}</p>
  // A file that can't be read fails when it is attached.
  return <OneFile {...rest} file={chosen.data ?? file} />
}

function OneFile({ schema, collection, file, reading, last, carried, onAttached, next }: FileProps) {
  const { t } = useWords(recordTexts, readingTexts)
  const api = useApi()
  const accept = useAcceptRecord()
  const [anyway, setAnyway] = useState(false)
  // If this fails, the form still looks for an earlier entry when it is saved.
  const earlier = useQuery({
    ...once,
    queryKey: ['reading', idOf(file), 'earlier'],
    queryFn: () => registeredAs(api, file, reading),
  })
  const attaching = useMutation({
    mutationFn: async (record: Rec) => {
      if (file.size === 0) throw new Problem('invalid', 0, t('files.emptyFile'))
      const saved = file.size > maxBytes ? record : await attach(api, record, file, reading)
      return { saved, changed: await changedAfterSigning(api, record, saved) }
    },
    onSuccess: ({ saved, changed }) => {
      accept(saved)
      onAttached()
      if (changed === undefined) next(saved)
    },
  })
  const step = () => {
    if (attaching.isError)
      return (
        <ProblemNote error={attaching.error} title={t('reading.notAttached')}>
          <Choice
            first={t('app.retry')}
            onFirst={() => attaching.mutate(attaching.variables)}
            second={t('reading.skip')}
            onSecond={() => next(attaching.variables)}
          />
        </ProblemNote>
      )
    if (attaching.data?.changed !== undefined) {
      const { saved, changed } = attaching.data
      return (
        <>
          <p role="alert">{t('reading.changed')}</p>
          <Button autoFocus className={css.alone} onClick={() => next(saved)}>
            {t('reading.goOn')}
          </Button>
          <Signatures record={saved} file={changed} />
        </>
      )
    }
    if (!attaching.isIdle || earlier.isPending)
      return <p aria-busy>{t(attaching.isIdle ? 'reading.busy' : 'reading.attaching')}</p>
    if (earlier.data && !anyway) {
      return (
        <Note tone="wait" alert title={t('reading.registered', { number: arrivalNumber(earlier.data.values) })}>
          <p>{earlier.data.title}</p>
          <Choice
            first={t('reading.skip')}
            onFirst={() => next(null)}
            second={t('reading.anyway')}
            onSecond={() => setAnyway(true)}
          />
        </Note>
      )
    }
    return (
      <>
        <Remarks file={file} reading={reading} />
        {last !== null && !reading.head.number?.value && file.size <= maxBytes && (
          <Button variant="default" className={css.alone} onClick={() => attaching.mutate(last)}>
            {t('reading.annex')}
          </Button>
        )}
        <RecordForm
          {...{ schema, collection, carried }}
          record={null}
          initial={valuesOf(reading.head)}
          file={`${file.size} ${file.name}`}
          onSaved={attaching.mutate}
          onCancel={() => next(null)}
          onEscape={() => navigate(paths.list(collection.id))}
          cancelLabel={t('reading.skip')}
        />
      </>
    )
  }
  return (
    <div className={css.beside}>
      <div className={css.form}>{step()}</div>
      {reading.sheet && <Sheet file={file} head={reading.head} />}
    </div>
  )
}

function Choice(props: { first: string; onFirst: () => void; second: string; onSecond: () => void }) {
  return (
    <div className={css.choice}>
      <Button autoFocus onClick={props.onFirst}>
        {props.first}
      </Button>
      <Button variant="default" onClick={props.onSecond}>
        {props.second}
      </Button>
    </div>
  )
}

/** Says how the file was read, or why it wasn't, and quotes what may be its deadline. */
function Remarks({
  file,
  reading: { head, text, source = 'text', pasted, unread, ocrError },
}: {
  file: File
  reading: Reading
}) {
  const { t } = useWords(recordTexts, readingTexts)
  if (file.size > maxBytes) return <Note tone="bad">{t('files.tooLarge', { name: file.name })}</Note>
  if (ocrError !== undefined)
    return (
      <ProblemNote error={ocrError} title={t('reading.noOcr')}>
        {t('reading.byHand')}
      </ProblemNote>
    )
  if (Object.keys(valuesOf(head)).length === 0)
    return (
      <Note tone="wait" title={t(unread === undefined ? 'reading.nothing' : `reading.unread.${unread}`)}>
        {t('reading.byHand')}
      </Note>
    )
  const deadlines = deadlinesIn(text)
  return (
    <>
      {source === 'text' ? <p>{t('reading.check')}</p> : <Note tone="wait">{t(`reading.source.${source}`)}</Note>}
      {pasted === true && <Note tone="wait">{t('reading.pasted')}</Note>}
      {deadlines.length > 0 && (
        <Note tone="plain" title={t('reading.deadline')}>
          {deadlines.map((sentence, i) => (
            <q key={i}>{sentence}</q>
          ))}
        </Note>
      )}
    </>
  )
}
