// Takes files in, one after the other: each is a save of the record.
import { useEffect, useRef, useState } from 'react'
import { Problem } from '../../base/api/problem'
import { useAcceptRecord, useApi } from '../../base/api/queries'
import type { Rec } from '../../base/api/types'
import { isQuiet } from '../../base/ui/shortcuts'
import { useWords } from '../../base/i18n'
import { isPhoto } from './photos'
import { usePhotoOffer } from './usePhotoOffer'
import { recordTexts } from './texts'

/** As much as the node keeps of one. */
export const maxBytes = 50 * 1024 * 1024

type Failed = { name: string; error: unknown }

export function useUpload(record: Rec) {
  const { t } = useWords(recordTexts)
  const api = useApi()
  const accept = useAcceptRecord()
  const last = useRef(Promise.resolve())
  const lastExamined = useRef(Promise.resolve())
  const [examining, setExamining] = useState(0)
  const { offerCopy, offer } = usePhotoOffer()
  const [saving, setSaving] = useState<File[]>([])
  const [refused, setRefused] = useState<string[]>([])
  const [failed, setFailed] = useState<Failed[]>([])
  // Uploads go on behind another page of the program, but not after the window is closed.
  const isBusy = examining + saving.length + offer.photos.length > 0
  useEffect(() => {
    if (!isBusy) return
    const warn = (event: BeforeUnloadEvent) => event.preventDefault()
    window.addEventListener('beforeunload', warn)
    return () => window.removeEventListener('beforeunload', warn)
  }, [isBusy])
  const fail = ({ name }: File, error: unknown) => setFailed((all) => [...all, { name, error }])
  const upload = (to: Rec, file: File, content: File | Promise<File> = file) => {
    setSaving((now) => [...now, file])
    last.current = last.current
      .then(async () => api.attachFile(to, await content))
      .then(accept, (error: unknown) => fail(file, error))
      .then(() => setSaving((now) => now.filter((other) => other !== file)))
  }
  // Files take turns here too, so that they are attached in the order in which they were chosen.
  const examine = (file: File, names: string[]) => {
    setExamining((count) => count + 1)
    lastExamined.current = lastExamined.current
      .then(async () => {
        if (await isPhoto(file, names)) offerCopy(file, (content) => content !== null && upload(record, file, content))
        else upload(record, file)
      })
      .catch((error: unknown) => fail(file, error))
      .then(() => setExamining((count) => count - 1))
  }
  const add = (files: File[]) => {
    const fits = files.filter(({ size }) => size <= maxBytes)
    setRefused(files.filter((file) => !fits.includes(file)).map(({ name }) => name))
    setFailed([])
    const names = [...files, ...(record.files ?? [])].map(({ name }) => name)
    for (const file of fits)
      if (file.size === 0) fail(file, new Problem('invalid', 0, t('files.emptyFile')))
      else examine(file, names)
  }
  return { add, saving, refused, failed, offer }
}

/** Files that are dropped anywhere or pasted; says whether some hover over the page. */
export function useIncoming(wanted: boolean, add: (files: File[]) => void): boolean {
  const { t } = useWords(recordTexts)
  const [over, setOver] = useState(false)
  const pasted = t('files.pasted')
  const latest = useRef(add)
  useEffect(() => {
    latest.current = add
  })
  useEffect(() => {
    if (!wanted) return
    const stop = new AbortController()
    const holds = (event: DragEvent) => event.dataTransfer?.types.includes('Files') === true
    const listen = <K extends keyof WindowEventMap>(name: K, hear: (event: WindowEventMap[K]) => void) =>
      window.addEventListener(name, hear, { signal: stop.signal })
    listen('dragover', (event) => {
      if (!holds(event)) return
      event.preventDefault() // else the browser leaves the page for the file
      setOver(!isQuiet())
    })
    listen('dragleave', (event) => {
      if (event.relatedTarget === null) setOver(false)
    })
    listen('drop', (event) => {
      if (!holds(event)) return
      event.preventDefault()
      setOver(false)
      if (!isQuiet()) latest.current([...(event.dataTransfer?.files ?? [])])
    })
    listen('paste', (event) => {
      const files = [...(event.clipboardData?.files ?? [])]
      if (files.length > 0 && !isQuiet())
        latest.current(
          files.map((file) => (file.name === 'image.png' ? new File([file], pasted, { type: file.type }) : file)),
        )
    })
    return () => stop.abort()
  }, [wanted, pasted])
  return over
}
