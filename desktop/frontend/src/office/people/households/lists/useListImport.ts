// The steps of importing a list. The file stays with the browser and goes to the node for each of them.
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { base64Of } from '../../../../base/api/base64'
import { Problem } from '../../../../base/api/problem'
import { useApi } from '../../../../base/api/queries'
import type { Watch } from '../../../../base/api/sheets'
import { useWords } from '../../../../base/i18n'
import { useWork } from '../../../../base/ui/useWork'
import { useAcceptance } from '../../../imports/useAcceptance'
import { withoutRows } from '../../../imports/withoutRows'
import { type ListChoices, type ListPreview, type ListUpload, householdListsCalls } from './calls'
import { householdListsTexts } from './texts'

const maxMegabytes = 8

type Picked = { id: number; name: string; content: string }
type Step = (upload: ListUpload, signal: AbortSignal) => Promise<{ saved: number; remaining: number }>

/** Sends a list until all of it is saved. Only the first step is held to the preview, since each step changes the rest. */
export async function importInSteps(step: Step, upload: ListUpload, plan: string, { signal, onProgress }: Watch) {
  let { saved: done, remaining } = await step({ ...upload, expect: plan }, signal)
  while (remaining > 0) {
    onProgress({ done, total: done + remaining })
    const next = await step(upload, signal)
    if (next.remaining >= remaining) return false
    done += next.saved
    remaining = next.remaining
  }
  return true
}

let picks = 0

export function useListImport() {
  const { t } = useWords(householdListsTexts)
  const api = useApi(householdListsCalls)
  const client = useQueryClient()
  const [choices, setChoices] = useState<ListChoices>({ sheets: [] })
  const read = useMutation({
    gcTime: 0,
    mutationFn: async (file: File): Promise<Picked> => {
      if (file.size > maxMegabytes << 20) throw new Problem('invalid', 0, t('lists.tooLarge', { n: maxMegabytes }))
      return { id: ++picks, name: file.name, content: await base64Of(file) }
    },
  })
  const file = read.data
  const look = useQuery({
    queryKey: ['list-preview', file?.id, choices],
    queryFn: ({ signal }) => api.previewList({ content: file?.content ?? '', choices }, signal),
    enabled: file !== undefined,
    placeholderData: (shown, query) => (query?.queryKey[1] === file?.id ? shown : undefined),
    staleTime: 'static',
    gcTime: 0,
    retry: false,
  })
  /** The result is the preview that was imported, or null if the import has stopped before its end. */
  const work = useWork(async (order: { preview: ListPreview; source: string; date: string }, watch) => {
    const { preview, source, date } = order
    const upload = { content: file?.content ?? '', choices: { ...choices, date }, source }
    watch.onProgress({ done: 0, total: preview.saves })
    let finished = false
    try {
      finished = await importInSteps(api.importList, upload, preview.plan, watch)
      return finished ? preview : null
    } finally {
      if (!finished) void look.refetch()
      void client.invalidateQueries({ predicate: ({ queryKey }) => queryKey[0] !== 'list-preview' })
    }
  })
  const acceptance = useAcceptance(file, look.data?.layout)
  return {
    file,
    acceptance,
    error: read.error ?? look.error,
    reading: read.isPending || look.isFetching,
    preview: look.data,
    choices,
    work,
    /** A file that was corrected and is chosen again keeps what was said about its columns and words. */
    pick: (picked: File | null | undefined) => {
      if (picked === null || picked === undefined || work.isPending) return
      setChoices(picked.name === file?.name ? { ...withoutRows(choices), take: [] } : { sheets: [] })
      work.reset()
      read.mutate(picked)
    },
    choose: (some: ListChoices, without?: keyof ListChoices) => {
      work.reset()
      setChoices(Object.fromEntries(Object.entries({ ...choices, ...some }).filter(([name]) => name !== without)))
    },
  }
}

export type ListImport = ReturnType<typeof useListImport>
