// A file as a picture, or as a sheet if it is none.
import { useEffect, useMemo } from 'react'
import css from './files.module.css'

/** What no browser shows, as a sheet with the end of its name. */
export function Ending({ name }: { name: string }) {
  return <span className={css.sheet}>{/\.(\w{1,5})$/.exec(name)?.[1]?.toUpperCase() ?? ''}</span>
}

export function Shown({ blob, name }: { blob: Blob; name: string }) {
  const url = useMemo(() => URL.createObjectURL(blob), [blob])
  useEffect(() => () => URL.revokeObjectURL(url), [url])
  // The node sends a picture that is too large to decode as a plain file.
  return blob.type.startsWith('image/') ? <img src={url} alt={name} /> : <Ending name={name} />
}
