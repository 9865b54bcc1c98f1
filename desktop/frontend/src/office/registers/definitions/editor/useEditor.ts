// The state of the editor: what is typed, the dropped list, and what the node says of both.
import { useDebouncedValue } from '@mantine/hooks'
import { keepPreviousData, useMutation, useQuery } from '@tanstack/react-query'
import { useRef, useState } from 'react'
import { base64Of } from '../../../../base/api/base64'
import { Problem } from '../../../../base/api/problem'
import { useApi } from '../../../../base/api/queries'
import type { Label } from '../../../../base/api/types'
import { useWords } from '../../../../base/i18n'
import type { SheetChoice } from '../../../imports/calls'
import { type Definition, type DroppedList, type Proposal, type Trial, editorCalls } from './calls'
import { editorTexts } from './texts'

/** What is kept on this machine while it is typed. It has nothing of the list's rows. */
export type Work = {
  /** Null until a name or a file was given. */
  definition: Definition | null
  /** Of the province's draft that this one was made from; "" if there is none. */
  revision: string
  unsaved: boolean
  /** The fields whose guessed type or unit she hasn't confirmed yet. */
  guessed?: number[] | undefined
}

/** The dropped list stays in the browser's memory. `read` tells one reading of it from the next. */
export type Dropped = { list: DroppedList; proposal: Proposal; read: number }

const maxBytes = 4 << 20
const pauseMs = 400

/** Unlike `File.text`, it rejects other encodings instead of replacing their letters. */
const utf8Of = async (file: File) => new TextDecoder('utf-8', { fatal: true }).decode(await file.arrayBuffer())

/** Reads a list or a YAML file, and hands its definition to `take`. */
export function useFile(take: (definition: Definition, revision?: string, guessed?: number[]) => void) {
  const api = useApi(editorCalls)
  const { t } = useWords(editorTexts)
  const [dropped, setDropped] = useState<Dropped | null>(null)
  const [leftOut, setLeftOut] = useState<Label[]>([])
  const latest = useRef<DroppedList>(null)
  const reading = useMutation({
    gcTime: 0,
    mutationFn: async (from: File | DroppedList) => {
      if (from instanceof File && from.size > maxBytes) throw new Problem('too_large', 0, t('editor.tooLarge'))
      if (from instanceof File && /\.ya?ml$/i.test(from.name)) {
        const yaml = await utf8Of(from).catch(() => {
          throw new Problem('invalid', 0, t('editor.notUtf8'))
        })
        const read = await api.readDefinition(yaml)
        setDropped(null)
        setLeftOut(read.left_out)
        return take(read.definition, read.revision)
      }
      const list = from instanceof File ? { name: from.name, content: await base64Of(from), sheets: [] } : from
      latest.current = list
      const proposal = await api.proposeDefinition(list)
      if (latest.current !== list) return // She has chosen again meanwhile.
      setDropped((last) => ({ list: { ...list, sheet: proposal.sheet }, proposal, read: (last?.read ?? 0) + 1 }))
      setLeftOut([])
      const guessed = proposal.sources.filter((one) => one.sample === '' || one.question).map(({ field }) => field)
      take(proposal.definition, undefined, guessed.length > 0 ? guessed : undefined)
    },
  })
  /** Chooses other rows for the trial, and keeps the fields that she has edited. */
  const chooseRows = (sheets: SheetChoice[]) =>
    setDropped((last) => last && { ...last, list: { ...last.list, sheets } })
  return { dropped, chooseRows, leftOut, reading, forget: () => (setDropped(null), setLeftOut([])) }
}

/** Checks a definition shortly after each change, and tries it on the dropped list. */
export function useVerdict(definition: Definition, dropped: Dropped | null) {
  const api = useApi(editorCalls)
  const [settled] = useDebouncedValue(definition, pauseMs)
  const once = { placeholderData: keepPreviousData, staleTime: Infinity, gcTime: 0 }
  const check = useQuery({ ...once, queryKey: ['editor', settled], queryFn: () => api.checkDefinition(settled) })
  const sound = check.data?.problems.length === 0
  const trial = useQuery({
    ...once,
    queryKey: ['editor', settled, dropped?.read, dropped?.list.sheets],
    queryFn: async () => dropped && { ...(await api.tryDefinition(settled, dropped.list)), read: dropped.read },
    enabled: sound && !check.isPlaceholderData && settled === definition,
  })
  // While the definition has problems, the last form that worked stays in sight.
  const [preview, setPreview] = useState<typeof check.data>()
  if (sound && check.data !== preview) setPreview(check.data)
  return {
    problems: check.data?.problems ?? [],
    error: check.error,
    preview,
    trial: dropped === null || !sound || trial.isError ? undefined : (trial.data ?? undefined),
    layout: (trial.data?.read !== dropped?.read ? undefined : trial.data?.layout) ?? dropped?.proposal.layout,
    trialError: dropped === null || !sound ? null : trial.error,
  }
}

export type Verdict = ReturnType<typeof useVerdict>

/** What the editor's cards share. */
export type Editing = {
  definition: Definition
  /** The latest version. What it has can be retired, but not removed. */
  sent: Definition | null
  change: (definition: Definition) => void
  verdict: Verdict
  dropped: Dropped | null
}

/** Lists the numbers of the rows that don't fit, as far as the node has named them. */
export const namedRows = ({ rows, first, named = [first] }: Trial['refusals'][number]) =>
  named.join(', ') + (rows > named.length ? '…' : '')
