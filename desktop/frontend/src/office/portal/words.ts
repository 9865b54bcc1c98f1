// What the official system's words for a status mean here: the office's own come before the pack's.
import { useMutation } from '@tanstack/react-query'
import { useSendOnce } from '../../base/api/idempotency'
import { useAcceptRecord, useApi, useSearchPage } from '../../base/api/queries'
import type { Rec, Schema } from '../../base/api/types'
import { folded } from '../../base/format/fold'

export const wordsRegister = 'portal_words'

export type Word = { text: string; status: string; own?: Rec }

const said = (values: Record<string, unknown>, name: string) => (typeof values[name] === 'string' ? values[name] : '')

export function useStatusWords(schema: Schema): { words: Word[]; error: unknown } {
  const register = schema.collections.find(({ id }) => id === wordsRegister)
  const page = useSearchPage(wordsRegister, { limit: 200 }, register !== undefined)
  const own = (page.data?.items ?? []).map((record) => ({
    text: said(record.values, 'Chu'),
    status: said(record.values, 'TrangThai'),
    own: record,
  }))
  const proposed = (register?.defaults ?? []).map((row) => ({ text: said(row, 'Chu'), status: said(row, 'TrangThai') }))
  const known = new Set(own.map(({ text }) => folded(text)))
  return { words: [...own, ...proposed.filter(({ text }) => !known.has(folded(text)))], error: page.error }
}

/** Says what a word means from here on. */
export function useMeanWord(done: () => void) {
  const api = useApi()
  const once = useSendOnce()
  const accept = useAcceptRecord()
  return useMutation({
    mutationFn: ({ text, status, own }: Word) =>
      own === undefined
        ? once([text, status], (key) => api.create(wordsRegister, { Chu: text, TrangThai: status }, key))
        : api.change(wordsRegister, own.id, { version: own.version, values: { TrangThai: status } }),
    onSuccess: (record) => {
      accept(record)
      done()
    },
  })
}
