// What has been copied of which dossier, for as long as this window is open: keys of fields, no values.
import { useState } from 'react'

const storageKey = 'vungxa.copied'

type Copied = { keys: string[]; last?: string }

function read(): Record<string, Copied> {
  try {
    return JSON.parse(sessionStorage.getItem(storageKey) ?? '{}') as Record<string, Copied>
  } catch {
    return {}
  }
}

export function useCopied(record: string) {
  const [{ keys, last }, set] = useState<Copied>(() => read()[record] ?? { keys: [] })
  const add = (key: string) => {
    const now = { keys: [...new Set([...keys, key])], last: key }
    set(now)
    sessionStorage.setItem(storageKey, JSON.stringify({ ...read(), [record]: now }))
  }
  return { copied: new Set(keys), last, add }
}
