// Makes smaller copies of photos, and holds them until the officer has answered the PhotosDialog.
import { useRef, useState } from 'react'
import { hasLocation, shrink } from './photos'

/** Receives what she has chosen to attach, or null if she has cancelled. */
type OnChoice = (content: File | Promise<File> | null) => void

/** A photo that waits for the officer to choose between it and its smaller copy. */
export type Photo = {
  original: File
  small: Promise<File>
  /** No copy can be made, and it may say where it was taken. It is attached only if she keeps the original. */
  staysLocated: Promise<boolean>
  onChoice: OnChoice
}

export function usePhotoOffer() {
  const lastShrunk = useRef<Promise<unknown>>(Promise.resolve())
  const answered = useRef(new WeakSet<Photo>())
  const [photos, setPhotos] = useState<Photo[]>([])
  // A decoded photo takes 50 MB, so they take turns. One that has become unreadable fails when it is uploaded.
  const offerCopy = (original: File, onChoice: OnChoice) => {
    const small = lastShrunk.current.then(() => shrink(original)).catch(() => original)
    const staysLocated = small.then((copy) => copy === original && hasLocation(original)).catch(() => false)
    lastShrunk.current = staysLocated
    setPhotos((all) => [...all, { original, small, staysLocated, onChoice }])
  }
  const answer = (photo: Photo, content: File | Promise<File> | null) => {
    if (answered.current.has(photo)) return
    answered.current.add(photo)
    photo.onChoice(content)
    setPhotos((all) => all.filter((other) => other !== photo))
  }
  const onAttach = (originals: Photo[]) => {
    for (const photo of photos)
      void photo.staysLocated.then((located) => {
        if (originals.includes(photo)) answer(photo, photo.original)
        else if (!located) answer(photo, photo.small)
      })
  }
  const onCancel = () => {
    for (const photo of photos) answer(photo, null)
  }
  return { offerCopy, offer: { photos, onAttach, onCancel } }
}
