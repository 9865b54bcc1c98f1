// Imports the portal's list: after a preview, one click updates the known dossiers and adds the missing ones.
import { Button } from '@mantine/core'
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../base/api/queries'
import type { Schema } from '../../base/api/types'
import { capital } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { FileChooser } from '../imports/FileChooser'
import { ImportFrame } from '../imports/ImportFrame'
import { listContent } from '../imports/listContent'
import { importsTexts } from '../imports/texts'
import { useAcceptance, withoutQuestions } from '../imports/useAcceptance'
import { todayPaths } from '../reception/today/paths'
import { type ListRequest, type PortalImport, portalCalls } from './calls'
import { decided, proposed } from './choice'
import { ListColumns } from './ListColumns'
import { ListLines } from './ListLines'
import { Doubtful, Faults, NewRows, Sources } from './ListRows'
import css from './portal.module.css'
import { portalTexts } from './texts'
import { type Meanings, recoded, WrittenNames } from './WrittenNames'

type Upload = { file: File } & Pick<ListRequest, 'sources' | 'reading'>

export function OfficialListPage({ schema }: { schema: Schema }) {
  const { t, label } = useWords(portalTexts, importsTexts)
  const api = useApi(portalCalls)
  const cache = useQueryClient()
  // The last preview stays while the next is read, so that the keyboard's focus isn't lost.
  const [shown, setShown] = useState<{ request: ListRequest; plan: PortalImport }>()
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set())
  const [meanings, setMeanings] = useState<Meanings>({})
  const preview = useMutation({
    mutationFn: async ({ file, ...answers }: Upload) => {
      const request = { content: await listContent(file, t), ...answers }
      return { request, plan: await api.importPortalList(request) }
    },
  })
  const upload = preview.variables
  const read = (next: Upload | undefined) =>
    next &&
    preview.mutate(next, {
      onSuccess: (result) => {
        const { lines } = result.plan.list
        const isSame = next.file === upload?.file && JSON.stringify(lines) === JSON.stringify(shown?.plan.list.lines)
        if (!isSame) setChosen(proposed(lines))
        setShown(result)
      },
    })
  const save = useMutation({
    mutationFn: (request: ListRequest) => api.importPortalList(request),
    onSettled: () => {
      void cache.invalidateQueries()
      read(upload)
    },
  })
  const pick = (file: File | null | undefined) => {
    if (!file || save.isPending) return
    save.reset()
    setShown(undefined)
    setMeanings({})
    read({ file, sources: {}, reading: { sheets: [] } })
  }
  const answer = (next: Upload) => {
    if (save.isPending) return
    save.reset()
    read(next)
  }
  const acceptance = useAcceptance(upload?.file, shown?.plan.preview.layout)
  const busy = save.isPending || preview.isPending
  const waits = busy || acceptance.waits || preview.isError
  const body = (request: ListRequest, plan: PortalImport, { file, sources, reading }: Upload) => {
    const { list } = plan
    const { choices, separate, added, unanswered, ...lines } = decided(plan, chosen)
    const updated = Math.max(lines.updated, recoded(plan.names, meanings)) // A dossier may be among both.
    const confirmed = { ...request, apply: true, choices, separate, procedures: meanings }
    const refused = save.data ?? plan
    return (
      <>
        <p role="status">
          {t('portal.rows', { rows: list.rows, same: list.same })}{' '}
          {plan.repeated > 0 && t('portal.repeated', { count: plan.repeated })}{' '}
          {plan.deleted > 0 && t('portal.deleted', { count: plan.deleted })}
        </p>
        {plan.older && <Note tone="wait" title={t('portal.older')} />}
        {withoutQuestions(plan.notes, plan.preview.layout).map((note) => (
          <Note key={note.en} tone="plain" title={capital(label(note))} />
        ))}
        <ListColumns
          schema={schema}
          plan={plan}
          choices={reading}
          choose={(choices) => answer({ file, sources, reading: choices })}
          acceptance={acceptance}
          disabled={save.isPending}
        />
        <Sources
          sources={plan.sources}
          answers={sources}
          answer={(name, ours) => answer({ file, reading, sources: { ...sources, [name]: ours } })}
        />
        <WrittenNames names={plan.names} meanings={meanings} mean={setMeanings} disabled={save.isPending} />
        <NewRows list={list} />
        <Doubtful rows={plan.doubtful} chosen={chosen} choose={setChosen} />
        <Faults title={t('portal.unread', { count: refused.rejected })} faults={refused.list.faults} />
        <Faults title={t('portal.remarks')} faults={plan.remarks} />
        {list.lines.length > 0 && <ListLines schema={schema} lines={list.lines} chosen={chosen} choose={setChosen} />}
        {list.lines.length < list.total && <p>{t('portal.first', { shown: list.lines.length })}</p>}
        <div className={`${css.take} ${css.buttons}`}>
          <Button
            variant={added + updated > 0 ? 'filled' : 'default'}
            aria-disabled={waits}
            data-disabled={waits && !busy}
            onClick={({ detail }) => waits || detail > 1 || save.mutate(confirmed)}
          >
            {busy ? t('portal.taking') : t(`portal.${takes(added, updated)}`, { added, updated })}
          </Button>
          {acceptance.waits && <span>{t('layout.questions')}</span>}
          {unanswered > 0 && <span>{t('portal.unanswered', { count: unanswered })}</span>}
        </div>
      </>
    )
  }
  return (
    <ImportFrame pick={pick} running={save.isPending} ifStopped={t('portal.ifLeft')}>
      <Page
        title={t('portal.list')}
        lead={t('portal.listHint')}
        back={{ to: todayPaths.heap('official'), label: t('portal.title') }}
      >
        <div className={css.buttons}>
          <FileChooser pick={pick} first={upload === undefined} disabled={save.isPending} />
          <span>{upload?.file.name}</span>
        </div>
        {preview.isError && <ProblemNote error={preview.error} />}
        {preview.isPending && shown === undefined && <Reading />}
        {save.isError && <ProblemNote error={save.error} />}
        {save.data !== undefined && <Result result={save.data} />}
        {shown && upload && body(shown.request, shown.plan, upload)}
      </Page>
    </ImportFrame>
  )
}

/** The button names only what it will do. */
function takes(added: number, updated: number) {
  if (added > 0) return updated > 0 ? 'take' : 'add'
  return updated > 0 ? 'update' : 'confirm'
}

function Result({ result: { added, updated, stopped } }: { result: PortalImport }) {
  const { t, label } = useWords(portalTexts)
  return (
    <Note tone={stopped ? 'bad' : 'plain'} title={t('portal.taken', { added, updated })} alert>
      {stopped && `${t('portal.stopped')} ${label(stopped)}`}
    </Note>
  )
}
