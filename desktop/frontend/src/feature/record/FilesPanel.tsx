// Scans, photos and other files of a record: dropped, pasted or chosen, and seen at once.
import { Button } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useRef, useState } from 'react'
import { useAcceptRecord, useApi } from '../../base/api/queries'
import type { Rec, RecordFile } from '../../base/api/types'
import { useNotice } from '../../base/ui/notices'
import { folded } from '../../base/format/fold'
import { showBytes } from '../../base/format/number'
import { useWords } from '../../base/i18n'
import dialog from '../../base/ui/dialog.module.css'
import { Note } from '../../base/ui/Note'
import { Dialog } from '../../base/ui/Dialog'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { saveFile } from '../../base/ui/saveFile'
import { Turnable } from '../../base/ui/Turnable'
import { Blank, Sheet } from '../../office/documents/pdftext/Sheet'
import { SignatureMark, Signatures } from '../../office/documents/signatures/Signatures'
import { FillAttachment } from '../../office/reports/FillAttachment'
import { AttachedWord } from '../../office/documents/templates/AttachedWord'
import css from './files.module.css'
import view from './view.module.css'
import { PhotosDialog } from './PhotosDialog'
import { Ending, Shown } from './Shown'
import { useIncoming, useUpload } from './useUpload'
import { allowanceFirstTexts } from '../../peers/allowance/texts.first'
import { recordTexts } from './texts'

type Props = {
  record: Rec
  readOnly: boolean
  /** Files can be added but not removed. */
  keeps?: boolean
  /** For a record that stands for a letter: that is shown at full width, below the files' names. */
  letter?: boolean
}

export function FilesPanel({ record, readOnly, keeps = false, letter = false }: Props) {
  const { t } = useWords(recordTexts)
  const { add, saving, refused, failed, offer } = useUpload(record)
  const over = useIncoming(!readOnly && record.files !== undefined, add)
  const [open, setOpen] = useState<string | null>(null)
  const input = useRef<HTMLInputElement>(null)
  const files = record.files
  if (files === undefined || (readOnly && files.length === 0)) return null
  const opened = files.find(({ hash }) => hash === open)
  const onShow = letter ? letterAmong(files) : []
  return (
    <section aria-label={t('files.title')} data-files={files.length} data-over={over || undefined}>
      <div className={css.head}>
        <h2>{t('files.title')}</h2>
        {!readOnly && (
          <p>
            {over ? t('files.drop') : t('files.how')}{' '}
            <button type="button" className={view.link} onClick={() => input.current?.click()}>
              {t('files.choose')}
            </button>
          </p>
        )}
      </div>
      <input
        ref={input}
        type="file"
        multiple
        hidden
        aria-label={t('files.choose')}
        onChange={(event) => {
          add([...(event.currentTarget.files ?? [])])
          event.currentTarget.value = ''
        }}
      />
      {refused.map((name) => (
        <Note key={name} tone="bad" alert>
          {t('files.tooLarge', { name })}
        </Note>
      ))}
      {failed.map(({ name, error }) => (
        <ProblemNote key={name} error={error} title={t('files.failed', { name })} />
      ))}
      {files
        .filter((file) => file.loss === 'lost')
        .map((file) => (
          <Note key={file.hash} tone="bad" title={`${file.name}: ${t('files.lost')}`}>
            {t('files.lostAdvice')}
          </Note>
        ))}
      <ul className={letter ? css.names : css.tiles}>
        {files.map((file) => (
          <li key={file.hash} data-file={file.hash} data-there={file.at_province}>
            <button type="button" onClick={() => setOpen(file.hash)} title={file.name}>
              {!letter &&
                (file.picture && file.here ? <Picture record={record} file={file} /> : <Ending name={file.name} />)}
              <span className={css.name}>{file.name}</span>
              <small>{t(whereabouts(file))}</small>
              <SignatureMark record={record} file={file} />
              {onShow.includes(file) && onShow.length < files.length && <small>{t('reading.onShow')}</small>}
            </button>
          </li>
        ))}
        {saving.map((file, i) => (
          <li key={i}>
            {!letter && <Shown blob={file} name={file.name} />}
            <span className={css.name}>{file.name}</span>
            <small>{t('files.saving')}</small>
          </li>
        ))}
      </ul>
      {onShow.map((file) => (
        <Whole key={file.hash} record={record} file={file} />
      ))}
      {offer.photos.length > 0 && <PhotosDialog {...offer} onAdd={add} />}
      <Dialog opened={opened !== undefined} onClose={() => setOpen(null)} size="xl" title={opened?.name}>
        {opened !== undefined && (
          <Opened
            record={record}
            file={opened}
            readOnly={readOnly || keeps}
            onShow={onShow.includes(opened)}
            close={() => setOpen(null)}
          />
        )}
      </Dialog>
    </section>
  )
}

const isPdf = ({ name }: RecordFile) => /\.pdf$/i.test(name)

const canBeShown = (file: RecordFile) => file.here && file.locked !== true && (file.picture || isPdf(file))

/** A letter is the file that it was registered from, or else its first PDF. Pictures are all its pages. */
function letterAmong(files: RecordFile[]): RecordFile[] {
  const shown = files.filter(canBeShown)
  // The files of a delivered document are read in no particular order, so an annex may be its main file.
  const own = shown.filter(({ name }) => !/^[^a-z]*(phu.?luc|pl(?![a-z]))/.test(folded(name)))
  const first = own.find(({ main }) => main) ?? own.find(isPdf) ?? shown.find(isPdf)
  if (first !== undefined && !first.picture) return [first]
  const pictures = shown.filter(({ picture }) => picture)
  return pictures.toSorted((a, b) => a.name.localeCompare(b.name, 'vi', { numeric: true }))
}

function useContent(record: Rec, file: RecordFile) {
  const api = useApi()
  return useQuery({
    queryKey: ['file', file.hash],
    queryFn: () => api.fileContent(record.collection, record.id, file.hash),
    staleTime: 'static',
    ...(!file.picture && { gcTime: 0 }), // A PDF may have 50 MB.
  })
}

function Picture({ record, file }: { record: Rec; file: RecordFile }) {
  const content = useContent(record, file)
  return content.data === undefined ? <Ending name={file.name} /> : <Shown blob={content.data} name={file.name} />
}

/** A picture or a PDF, large enough to be read. */
function Whole({ record, file }: { record: Rec; file: RecordFile }) {
  const { t } = useWords(recordTexts)
  const { data, error } = useContent(record, file)
  if (error) return <ProblemNote error={error} title={t('files.unread')} />
  return (
    <div className={css.whole} role="group" aria-label={file.name}>
      {data === undefined && !file.picture && <Blank />}
      {data !== undefined && !file.picture && <Sheet file={data} />}
      {data !== undefined &&
        file.picture &&
        (data.type.startsWith('image/') ? (
          <Turnable>
            <Shown blob={data} name={file.name} />
          </Turnable>
        ) : (
          <Ending name={file.name} />
        ))}
    </div>
  )
}

function Opened({
  record,
  file,
  readOnly,
  onShow,
  close,
}: {
  record: Rec
  file: RecordFile
  readOnly: boolean
  /** The page behind the dialog shows the file already. */
  onShow: boolean
  close: () => void
}) {
  const { t, language } = useWords(recordTexts, allowanceFirstTexts)
  const api = useApi()
  const accept = useAcceptRecord()
  const notice = useNotice()
  const shows = canBeShown(file) && !onShow
  const download = useMutation({
    mutationFn: () => api.fileContent(record.collection, record.id, file.hash),
    onSuccess: (blob) => saveFile(blob, file.name),
  })
  const remove = useMutation({
    mutationFn: () => api.detachFile(record.collection, record.id, file.hash),
    onSuccess: (saved) => {
      accept(saved)
      notice(t('files.removed', { name: file.name }))
      close()
    },
  })
  return (
    <div>
      {download.isError && <ProblemNote error={download.error} title={t('files.unread')} />}
      {remove.isError && <ProblemNote error={remove.error} title={t('problem.notSaved')} />}
      <AttachedWord record={record} file={file} />
      <Signatures record={record} file={file} />
      <p className={css.none}>
        {showBytes(file.size, language)} · {t(whereabouts(file))}
      </p>
      {file.waits === true && <p>{t(file.here ? 'allowance.fileUnsent' : 'allowance.fileAbsent')}</p>}
      {file.waits === true && !file.here && file.at_province && <p>{t('allowance.roundTrip')}</p>}
      <div className={dialog.buttons}>
        <Button disabled={!file.here || file.locked === true} onClick={() => download.mutate()}>
          {t('files.save')}
        </Button>
        <FillAttachment record={record} file={file} />
        {!readOnly && record.locked !== true && (
          <Button variant="subtle" color="red" ml="auto" onClick={() => remove.mutate()}>
            {t('files.remove')}
          </Button>
        )}
      </div>
      {shows && <Whole record={record} file={file} />}
    </div>
  )
}

function whereabouts(file: RecordFile) {
  if (file.loss !== undefined) return `files.${file.loss}` as const
  if (file.waits === true) return 'allowance.fileWaits'
  return file.at_province ? 'files.there' : file.here ? 'files.here' : 'files.coming'
}
