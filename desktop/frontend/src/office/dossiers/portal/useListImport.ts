// The steps of importing a list. The file stays with the browser, and goes to the node again with each answer.
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { listContent } from '../../imports/listContent'
import { importsTexts } from '../../imports/texts'
import { type Answers, type ListRequest, type PortalImport, portalCalls } from './calls'
import { type Decisions, outcomeOf, undecided } from './choice'

type Upload = { file: File; answers: Answers }

export function useListImport() {
  const { t } = useWords(importsTexts)
  const api = useApi(portalCalls)
  const cache = useQueryClient()
  // The last preview stays while the next is read, so that the keyboard's focus isn't lost.
  const [shown, setShown] = useState<Upload & { content: string; plan: PortalImport }>()
  const [decisions, setDecisions] = useState(undecided)
  const preview = useMutation({
    mutationFn: async ({ file, answers }: Upload) => {
      const content = file === shown?.file ? shown.content : await listContent(file, t)
      return { file, answers, content, plan: await api.importPortalList({ content, ...answers }) }
    },
  })
  const read = (upload: Upload) => preview.mutate(upload, { onSuccess: setShown })
  const save = useMutation({
    mutationFn: (request: ListRequest) => api.importPortalList(request),
    onSettled: (result) => {
      void cache.invalidateQueries()
      if (shown === undefined) return
      const { file, answers } = shown
      if (result === undefined || result.stopped !== undefined) return read({ file, answers })
      setDecisions(undecided) // The node remembers them now.
      read({ file, answers: { reading: { sheets: answers.reading.sheets ?? [] }, exported: answers.exported ?? '' } })
    },
  })
  // An answer that the node has refused doesn't stay.
  const answers = (preview.isError ? shown : preview.variables)?.answers ?? { reading: { sheets: [] } }
  return {
    shown,
    preview,
    save,
    answers,
    decisions,
    pick: (file: File | null | undefined) => {
      if (!file || save.isPending) return
      save.reset()
      setShown(undefined)
      setDecisions(undecided)
      read({ file, answers: { reading: { sheets: [] } } })
    },
    answer: (more: Partial<Answers>) => {
      if (shown === undefined || save.isPending) return
      save.reset()
      read({ file: shown.file, answers: { ...answers, ...more } })
    },
    decide: (next: Decisions) => {
      if (save.isPending) return
      save.reset()
      setDecisions(next)
    },
    apply: () => {
      if (shown === undefined) return
      const { choices, separate } = outcomeOf(shown.plan, decisions)
      const decided = { choices, separate: separate.map(({ row }) => row), procedures: decisions.meanings }
      save.mutate({ content: shown.content, ...shown.answers, ...decided, apply: true })
    },
  }
}

export type ListImport = ReturnType<typeof useListImport>
