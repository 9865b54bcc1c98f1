// Shows what photos weigh before and after they are made small, and lets the officer keep an original.
import { Button, Checkbox } from '@mantine/core'
import { useEffect, useState } from 'react'
import { showBytes } from '../../base/format/number'
import { useWords } from '../../base/i18n'
import { Dialog } from '../../base/ui/Dialog'
import { Note } from '../../base/ui/Note'
import dialog from '../../base/ui/dialog.module.css'
import css from './files.module.css'
import { flawOf, type Flaw } from './flaws'
import { Shown } from './Shown'
import type { Photo } from './usePhotoOffer'
import { recordTexts } from './texts'

type Props = {
  photos: Photo[]
  onAttach: (originals: Photo[]) => void
  onCancel: () => void
  /** Receives files that are dropped on the dialog. */
  onAdd?: (files: File[]) => void
}

export function PhotosDialog({ photos, onAttach, onCancel, onAdd }: Props) {
  const { t } = useWords(recordTexts)
  const [originals, setOriginals] = useState<Photo[]>([])
  const [enlarged, setEnlarged] = useState<Photo>()
  const keep = (photo: Photo, kept: boolean) =>
    setOriginals(kept ? [...originals, photo] : originals.filter((other) => other !== photo))
  return (
    <Dialog
      size="xl"
      title={t('files.photos.title')}
      onClose={onCancel}
      closeOnClickOutside={false}
      closeOnEscape={enlarged === undefined}
      onKeyDown={({ key }) => key === 'Escape' && setEnlarged(undefined)}
      onDragStart={(event) => event.preventDefault()} // A dragged preview would be added as a new photo.
      onDrop={({ dataTransfer }) => onAdd?.([...dataTransfer.files])}
    >
      <p className={css.none}>{t('files.photos.why')}</p>
      <ul className={css.photos}>
        {photos.map((photo, i) => (
          <Row
            key={i}
            photo={photo}
            kept={originals.includes(photo)}
            onKeep={(kept) => keep(photo, kept)}
            enlarged={photo === enlarged}
            onToggle={() => setEnlarged(photo === enlarged ? undefined : photo)}
          />
        ))}
      </ul>
      <div className={dialog.buttons}>
        <Button data-autofocus onClick={() => onAttach(originals)}>
          {t('files.photos.attach')}
        </Button>
        <Button variant="default" onClick={onCancel}>
          {t('form.cancel')}
        </Button>
      </div>
    </Dialog>
  )
}

type RowProps = {
  photo: Photo
  kept: boolean
  onKeep: (kept: boolean) => void
  enlarged: boolean
  onToggle: () => void
}

function Row({ photo, kept, onKeep, enlarged, onToggle }: RowProps) {
  const { t, language } = useWords(recordTexts)
  const [small, setSmall] = useState<File>()
  useEffect(() => void photo.small.then(setSmall), [photo])
  const [located, setLocated] = useState(false)
  useEffect(() => void photo.staysLocated.then(setLocated), [photo])
  const [flaw, setFlaw] = useState<Flaw | null>(null)
  // A file that has become unreadable fails when it is uploaded.
  useEffect(() => void flawOf(photo.original).then(setFlaw, () => setFlaw(null)), [photo])
  const { name, size } = photo.original
  const isUnchanged = small === photo.original
  const before = showBytes(size, language)
  const after = small === undefined ? '…' : showBytes(small.size, language)
  const shown = kept ? photo.original : small
  return (
    <li aria-busy={small === undefined}>
      <button
        type="button"
        aria-label={t('files.photos.enlarge', { name })}
        aria-expanded={enlarged}
        onClick={onToggle}
      >
        {shown !== undefined && <Shown blob={shown} name="" />}
      </button>
      <div>
        <span className={css.name}>{name}</span>
        <b>{kept || isUnchanged ? t('files.photos.unchanged', { size: before }) : `${before} → ${after}`}</b>
        {flaw !== null && <Note tone="wait">{t(`files.photos.${flaw}`)}</Note>}
        {located && <Note tone="wait">{t('files.photos.located')}</Note>}
      </div>
      {(!isUnchanged || located) && (
        <Checkbox
          label={t('files.photos.keep')}
          checked={kept}
          onChange={(event) => onKeep(event.currentTarget.checked)}
        />
      )}
      {enlarged && shown !== undefined && <Shown blob={shown} name={name} />}
    </li>
  )
}
