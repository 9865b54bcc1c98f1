// Scans, photos and other files of a record: dropped, pasted or chosen, and seen at once.
import { Button } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useEffect, useMemo, useRef, useState } from 'react'
import { useAcceptRecord, useApi } from '../../base/api/queries'
import type { Rec, RecordFile } from '../../base/api/types'
import { useNotice } from '../../base/ui/notices'
import { showBytes } from '../../base/format/number'
import { useWords } from '../../base/i18n'
import dialog from '../../base/ui/dialog.module.css'
import { Note } from '../../base/ui/Note'
import { Dialog } from '../../base/ui/Dialog'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { saveFile } from '../../base/ui/saveFile'
import { SignatureMark, Signatures } from '../../office/signatures/Signatures'
import { AttachedWord } from '../../office/word/AttachedWord'
import css from './files.module.css'
import page from './record.module.css'
import { useIncoming, useUpload } from './useUpload'

/** With `keeps`, files can be added but not removed. */
export function FilesPanel({ record, readOnly, keeps = false }: { record: Rec; readOnly: boolean; keeps?: boolean }) {
  const { t } = useWords()
  const { add, saving, refused, failed } = useUpload(record)
  const over = useIncoming(!readOnly && record.files !== undefined, add)
  const [open, setOpen] = useState<string | null>(null)
  const input = useRef<HTMLInputElement>(null)
  const files = record.files
  if (files === undefined || (readOnly && files.length === 0)) return null
  const opened = files.find(({ hash }) => hash === open)
  return (
    <section
      className={page.section}
      aria-label={t('files.title')}
      data-files={files.length}
      data-over={over || undefined}
    >
      <div className={css.head}>
        <h2>{t('files.title')}</h2>
        {!readOnly && (
          <p>
            {over ? t('files.drop') : t('files.how')}{' '}
            <Button variant="default" size="compact-xs" onClick={() => input.current?.click()}>
              {t('files.choose')}
            </Button>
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
      {files.length + saving.length === 0 && <p className={css.none}>{t('files.none')}</p>}
      <ul className={css.tiles}>
        {files.map((file) => (
          <li key={file.hash} data-file={file.hash} data-there={file.at_province}>
            <button type="button" onClick={() => setOpen(file.hash)} title={file.name}>
              {file.picture && file.here ? <Picture record={record} file={file} /> : <Sheet name={file.name} />}
              <span className={css.name}>{file.name}</span>
              <small>{t(whereabouts(file))}</small>
              <SignatureMark record={record} file={file} />
            </button>
          </li>
        ))}
        {saving.map((file, i) => (
          <li key={i}>
            {file.type.startsWith('image/') ? <Shown blob={file} name={file.name} /> : <Sheet name={file.name} />}
            <span className={css.name}>{file.name}</span>
            <small>{t('files.saving')}</small>
          </li>
        ))}
      </ul>
      <Dialog opened={opened !== undefined} onClose={() => setOpen(null)} size="xl" title={opened?.name}>
        {opened !== undefined && (
          <Opened record={record} file={opened} readOnly={readOnly || keeps} close={() => setOpen(null)} />
        )}
      </Dialog>
    </section>
  )
}

/** What no browser shows, as a sheet with the end of its name. */
function Sheet({ name }: { name: string }) {
  return <span className={css.sheet}>{/\.(\w{1,5})$/.exec(name)?.[1]?.toUpperCase() ?? ''}</span>
}

function useContent(record: Rec, file: RecordFile) {
  const api = useApi()
  return useQuery({
    queryKey: ['file', file.hash],
    queryFn: () => api.fileContent(record.collection, record.id, file.hash),
    staleTime: Infinity,
    enabled: file.here && file.picture,
  })
}

function Picture({ record, file }: { record: Rec; file: RecordFile }) {
  const content = useContent(record, file)
  return content.data === undefined ? <Sheet name={file.name} /> : <Shown blob={content.data} name={file.name} />
}

function Shown({ blob, name }: { blob: Blob; name: string }) {
  const url = useMemo(() => URL.createObjectURL(blob), [blob])
  useEffect(() => () => URL.revokeObjectURL(url), [url])
  // The node sends a picture that is too large to decode as a plain file.
  return blob.type.startsWith('image/') ? <img src={url} alt={name} /> : <Sheet name={name} />
}

function Opened({
  record,
  file,
  readOnly,
  close,
}: {
  record: Rec
  file: RecordFile
  readOnly: boolean
  close: () => void
}) {
  const { t, language } = useWords()
  const api = useApi()
  const accept = useAcceptRecord()
  const notice = useNotice()
  const content = useContent(record, file)
  const download = useMutation({
    mutationFn: async () => content.data ?? (await api.fileContent(record.collection, record.id, file.hash)),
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
    <div className={css.opened}>
      {(content.isError || download.isError) && (
        <ProblemNote error={content.error ?? download.error} title={t('files.unread')} />
      )}
      {remove.isError && <ProblemNote error={remove.error} title={t('problem.notSaved')} />}
      {file.picture && content.data !== undefined && <Shown blob={content.data} name={file.name} />}
      <AttachedWord record={record} file={file} />
      <Signatures record={record} file={file} />
      <p className={css.none}>
        {showBytes(file.size, language)} · {t(whereabouts(file))}
      </p>
      <div className={dialog.buttons}>
        <Button disabled={!file.here || file.locked === true} onClick={() => download.mutate()}>
          {t('files.save')}
        </Button>
        {!readOnly && record.locked !== true && (
          <Button variant="default" onClick={() => remove.mutate()}>
            {t('files.remove')}
          </Button>
        )}
      </div>
    </div>
  )
}

function whereabouts(file: RecordFile) {
  if (file.loss !== undefined) return `files.${file.loss}` as const
  return file.at_province ? 'files.there' : file.here ? 'files.here' : 'files.coming'
}
