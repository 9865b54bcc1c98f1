// Makes smaller copies of photos, and holds them until the officer has answered the PhotosDialog.
import { useRef, useState } from 'react'
import { shrink } from './photos'

/** Receives what she has chosen to attach, or null if she has cancelled. */
type OnChoice = (content: File | Promise<File> | null) => void

/** A photo that waits for the officer to choose between it and its smaller copy. */
export type Photo = { original: File; small: Promise<File>; onChoice: OnChoice }

export function usePhotoOffer() {
  const lastShrunk = useRef<Promise<unknown>>(Promise.resolve())
  const [photos, setPhotos] = useState<Photo[]>([])
  // A decoded photo takes 50 MB, so they take turns. One that has become unreadable fails when it is uploaded.
  const offerCopy = (original: File, onChoice: OnChoice) => {
    const small = lastShrunk.current.then(() => shrink(original)).catch(() => original)
    lastShrunk.current = small
    setPhotos((all) => [...all, { original, small, onChoice }])
  }
  const onAttach = (originals: Photo[]) => {
    for (const photo of photos) photo.onChoice(originals.includes(photo) ? photo.original : photo.small)
    setPhotos([])
  }
  const onCancel = () => {
    for (const photo of photos) photo.onChoice(null)
    setPhotos([])
  }
  return { offerCopy, offer: { photos, onAttach, onCancel } }
}
