// The steps of an import. The file stays with the browser and goes to the node for each of them.
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Problem } from '../../base/api/problem'
import { useApi } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { useWork } from '../../base/ui/useWork'
import { withoutRows } from './withoutRows'
import { useAcceptance } from './useAcceptance'
import { type Choices, type Decisions, type ImportMode, type Preview, type Similar, importsCalls } from './calls'
import { importsTexts } from './texts'

type Chosen = { file: File; choices: Choices }

/** Kept among the officer's drafts while rows are saved, so that a crash loses none of her choices. */
type Unfinished = { name: string; size: number; choices: Choices }

export function useImport(collection: string) {
  const { t } = useWords(importsTexts)
  const api = useApi(importsCalls)
  const draft = `import-${collection}`
  const [preview, setPreview] = useState<Preview | null>(null)
  // The pairs stay while her answers are tried, so that the keyboard's focus isn't lost.
  const [pairs, setPairs] = useState<Similar>()
  const [decisions, setDecisions] = useState<Decisions>()
  const kept = useQuery({
    queryKey: ['draft', draft],
    queryFn: async () => (await api.draft(draft)) as Unfinished | null,
    gcTime: 0,
  })
  const forget = useMutation({ mutationFn: () => api.dropDraft(draft), onSuccess: () => kept.refetch() })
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
    if (!dry) await api.keepDraft(draft, { name: file.name, size: file.size, choices } satisfies Unfinished)
    const made = await api.importFile(collection, await stillThere(file), choices, { dry, overwrite, similar }, watch)
    const open = made.result.similar?.rows.some(({ decision }) => decision === '') === true
    setPairs(dry || open ? made.result.similar : undefined)
    if (!dry) forget.mutate()
    return made
  })
  const chosen = look.variables
  const unfinished = kept.data ?? null
  const isUnfinished = (file: File) => unfinished?.name === file.name && unfinished.size === file.size
  const show = (next: Chosen) => {
    work.reset()
    setPairs(undefined)
    look.mutate(next, { onSuccess: setPreview })
  }
  const layout = work.data?.result.layout ?? preview?.layout
  const acceptance = useAcceptance(chosen?.file, layout)
  return {
    layout,
    acceptance,
    pairs,
    decisions,
    decide: (next: Decisions) => {
      work.reset()
      setDecisions(next)
    },
    chosen,
    preview,
    look,
    work,
    unfinished,
    forget: () => forget.mutate(),
    resumes:
      pairs === undefined &&
      chosen !== undefined &&
      isUnfinished(chosen.file) &&
      chosen.choices === unfinished?.choices,
    /** A file that was corrected and is chosen again keeps its choices, except those of rows, which may have moved. */
    pick: (file: File | null | undefined) => {
      if (file === null || file === undefined || work.isPending) return
      const earlier = chosen?.file.name === file.name && !look.isError ? chosen : isUnfinished(file) ? unfinished : null
      setPreview(null)
      setDecisions(undefined)
      const choices = earlier?.choices ?? {}
      show({ file, choices: isUnfinished(file) ? choices : withoutRows(choices) })
    },
    choose: (choices: Choices) => chosen !== undefined && show({ ...chosen, choices }),
    run: (dry: boolean) => chosen !== undefined && work.mutate({ ...chosen, dry, similar: decisions }),
    overwrite: () =>
      chosen !== undefined && work.mutate({ ...chosen, dry: false, overwrite: true, similar: decisions }),
  }
}

export type Import = ReturnType<typeof useImport>
