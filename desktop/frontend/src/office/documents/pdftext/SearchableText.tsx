// Reads the PDFs of incoming documents for searching. Only the page can do that, since it has pdf.js.
import { Button, Group } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useEffect, useRef } from 'react'
import { useApi, useNode, useRights, useSchema } from '../../../base/api/queries'
import type { Rec } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { incoming } from '../numbering/doubts'
import { updateText } from './queries'
import { readingCalls } from './calls'
import { readingTexts } from './texts'

/** A tab reads one document at a time, and so reads no file twice. */
function useUpdateText() {
  const api = useApi()
  return useMutation({
    mutationFn: ({ id, again }: { id: string; again?: string[] }) => updateText(api, id, again),
    scope: { id: 'searchable' },
  })
}

/** Keeps an open incoming document's searchable text in step with its files, and offers to read them again. */
export function SearchableText({ record: { id, files } }: { record: Rec }) {
  const { t } = useWords(readingTexts)
  const { mutate, error, variables, status } = useUpdateText()
  const state = JSON.stringify(files?.map(({ hash, here }) => [hash, here]))
  useEffect(() => mutate({ id }), [mutate, id, state])
  const again = (files ?? []).filter(({ name, here }) => here && /\.pdf$/i.test(name)).map(({ hash }) => hash)
  const asked = variables?.again === undefined ? 'idle' : status
  return (
    <>
      {error && <ProblemNote error={error} title={t('reading.notSearchable')} />}
      {again.length > 0 && (
        <Group gap="xs">
          <Button variant="subtle" size="compact-sm" onClick={() => asked !== 'pending' && mutate({ id, again })}>
            {t('reading.again')}
          </Button>
          <small role="status">
            {asked === 'pending' && t('reading.busy')}
            {asked === 'success' && t('reading.readAgain')}
          </small>
        </Group>
      )}
    </>
  )
}

/** Reads the documents that wait. One that fails is tried again when it is opened, or after the page is reloaded. */
export function BackgroundReader({ paused }: { paused: boolean }) {
  const writes = useNode().data?.read_only === false
  const hasRegister = useSchema().data?.collections.some(({ id }) => id === incoming) === true
  const enabled = useRights().may('write') && writes && hasRegister && !paused
  const { data, dataUpdatedAt, refetch } = useQuery({
    queryKey: ['records', 'unread'],
    queryFn: useApi(readingCalls).unreadDocuments,
    enabled,
  })
  const { mutateAsync, isPending, submittedAt } = useUpdateText()
  const tried = useRef(new Set<string>())
  useEffect(() => {
    const id = data?.ids.find((one) => !tried.current.has(one))
    if (!enabled || isPending || id === undefined) return
    tried.current.add(id)
    // Another of its files may arrive later, so a document that was read may have another turn.
    void mutateAsync({ id })
      .then(() => refetch())
      .then(
        () => tried.current.delete(id),
        () => undefined,
      )
  }, [data, dataUpdatedAt, enabled, isPending, submittedAt, mutateAsync, refetch])
  return null
}
