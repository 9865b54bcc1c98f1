// The steps of an import. The file stays with the browser and goes to the node for each of them.
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Problem } from '../../base/api/problem'
import { useApi } from '../../base/api/queries'
import type { Made } from '../../base/api/sheets'
import { useWords } from '../../base/i18n'
import { useWork } from '../../base/ui/useWork'
import { unfinishedImports } from './unfinished'
import { withoutRows } from './withoutRows'
import { useAcceptance } from './useAcceptance'
import { type Choices, type Decisions, type ImportMode, type ImportReport, type Preview, importsCalls } from './calls'
import { importsTexts } from './texts'

type Chosen = { file: File; choices: Choices }

export function useImport(collection: string) {
  const { t } = useWords(importsTexts)
  const api = useApi(importsCalls)
  const note = unfinishedImports(api, collection)
  const [preview, setPreview] = useState<Preview | null>(null)
  // The last result stays while her answers are tried, so that the keyboard's focus isn't lost.
  const [made, setMade] = useState<Made<ImportReport>>()
  const [decisions, setDecisions] = useState<Decisions>()
  const kept = useQuery({ queryKey: ['draft', `import-${collection}`], queryFn: note.read, gcTime: 0 })
  const forget = useMutation({ mutationFn: note.forget, onSuccess: () => kept.refetch() })
  const stillThere = (file: File) =>
    file
      .slice(0, 1)
      .arrayBuffer()
      .then(
        () => file,
        () => Promise.reject(new Problem('invalid', 0, t('sheets.changedOnDisk'))),
      )
  const look = useMutation({
    mutationFn: async ({ file, choices }: Chosen) => api.lookAtFile(collection, await stillThere(file), choices),
  })
  const work = useWork(async ({ file, choices, dry, overwrite = false, similar }: Chosen & ImportMode, watch) => {
    if (!dry) await note.keep({ name: file.name, size: file.size, choices })
    const result = await api.importFile(collection, await stillThere(file), choices, { dry, overwrite, similar }, watch)
    if (!dry) forget.mutate(file)
    return result
  })
  const start = (order: Chosen & ImportMode) => {
    work.stop()
    work.mutate(order, { onSettled: (result) => setMade(result ?? undefined) })
  }
  const chosen = look.variables
  const unfinished = kept.data ?? []
  const noteOf = (file: File) => unfinished.find(({ name, size }) => name === file.name && size === file.size)
  const saving = work.isPending && !work.variables.dry
  const saved = Boolean(work.data) && work.variables?.dry === false
  const continues = ({ file, choices }: Chosen) => choices === noteOf(file)?.choices
  // A file is tried as soon as its columns are known. An interrupted one has been tried already.
  const show = (next: Chosen, similar: Decisions | undefined) => {
    work.stop()
    work.reset()
    look.mutate(next, {
      onSuccess: (found) => {
        setPreview(found)
        if (!continues(next)) start({ ...next, dry: true, similar })
      },
    })
  }
  const pairs = made?.result.similar
  const layout = made?.result.layout ?? preview?.layout
  const acceptance = useAcceptance(chosen?.file, layout)
  return {
    layout,
    acceptance,
    made,
    saving,
    saved,
    pairs: saved && !pairs?.rows.some(({ decision }) => decision === '') ? undefined : pairs,
    decisions,
    decide: (next: Decisions) => {
      setDecisions(next)
      if (chosen !== undefined) start({ ...chosen, dry: true, similar: next })
    },
    chosen,
    preview,
    look,
    work,
    unfinished,
    forget: forget.mutate,
    resumes: chosen !== undefined && continues(chosen),
    /** A file that was corrected and is chosen again keeps its choices, except those of rows, which may have moved. */
    pick: (file: File | null | undefined) => {
      if (file === null || file === undefined || saving) return
      const earlier = chosen?.file.name === file.name && !look.isError ? chosen : noteOf(file)
      setPreview(null)
      setMade(undefined)
      setDecisions(undefined)
      const choices = earlier?.choices ?? {}
      show({ file, choices: noteOf(file) ? choices : withoutRows(choices) }, undefined)
    },
    choose: (choices: Choices) => chosen !== undefined && show({ ...chosen, choices }, decisions),
    run: (dry: boolean) => chosen !== undefined && start({ ...chosen, dry, similar: decisions }),
    overwrite: () => chosen !== undefined && start({ ...chosen, dry: false, overwrite: true, similar: decisions }),
  }
}

export type Import = ReturnType<typeof useImport>
