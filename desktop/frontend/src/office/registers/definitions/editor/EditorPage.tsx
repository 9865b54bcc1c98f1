// The page on which a province makes or changes a register. The node judges the definition; see definitions' doc.go.
import { Button, FileButton, Menu, TextInput } from '@mantine/core'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState, type DragEvent, type ReactNode } from 'react'
import { useApi } from '../../../../base/api/queries'
import { navigate } from '../../../../base/ui/router'
import { definitionsKey, useDefinitions } from '../queries'
import { useWords } from '../../../../base/i18n'
import { DraftNote } from '../../../../base/drafts/DraftNote'
import { useKeptDraft } from '../../../../base/drafts/useKeptDraft'
import { Form, FormDialog } from '../../../../base/ui/Form'
import { Note } from '../../../../base/ui/Note'
import { Card, Loaded, Page } from '../../../../base/ui/Page'
import { ProblemNote } from '../../../../base/ui/ProblemNote'
import { Reading } from '../../../../base/ui/Reading'
import { saveFile } from '../../../../base/ui/saveFile'
import { CountsCard } from './CountsCard'
import css from './editor.module.css'
import { FieldsCard } from './FieldsCard'
import { Preview } from './Preview'
import { Problems } from './Problems'
import { SendCard } from './SendCard'
import { useFile, useVerdict, type Dropped, type Work } from './useEditor'
import { FileLayout } from '../../../imports/FileLayout'
import { useAcceptance } from '../../../imports/useAcceptance'
import { type RegisterDetail, definitionsCalls } from '../calls'
import type { SheetChoice } from '../../../imports/calls'
import { type Catalog, type Definition, type Recipients, editorCalls } from './calls'
import { definitionsPaths } from '../paths'
import { definitionsFirstTexts } from '../texts.first'
import { editorTexts } from './texts'

const accepted = '.xlsx,.xls,.docx,.doc,.csv,.txt,.yaml,.yml'
const isUnsaved = ({ unsaved }: Work) => unsaved

function useDetail(catalog: Catalog | undefined, id: string | undefined) {
  const api = useApi(definitionsCalls)
  const stored = catalog?.registers.some((one) => one.id === id) === true
  return useQuery({
    queryKey: [...definitionsKey, id, stored],
    queryFn: () => (stored && id !== undefined ? api.definition(id) : null),
    enabled: catalog !== undefined,
    gcTime: 0,
  })
}

/** `id` is that of one of the province's registers or of a built-in one. Without it, a new register is made. */
export function EditorPage({ id }: { id?: string }) {
  const query = useDefinitions()
  const catalog = query.data
  const detail = useDetail(catalog, id)
  const [start, setStart] = useState<Work>()
  if (start === undefined && catalog !== undefined && !query.isFetching && detail.data !== undefined) {
    const builtIn = catalog.built_in.find((one) => one.id === id)
    const extension = builtIn ? { id: builtIn.id, label: builtIn.label.vi, fields: [], counts: [] } : null
    setStart({ definition: detail.data?.draft ?? extension, revision: detail.data?.revision ?? '', unsaved: false })
  }
  if (catalog === undefined) return <Loaded query={query}>{() => null}</Loaded>
  if (start === undefined) return <Loaded query={detail}>{() => <Reading />}</Loaded>
  return <Session catalog={catalog} start={start} draftKey={`register-${id ?? 'new'}`} />
}

function Session({ catalog, start, draftKey }: { catalog: Catalog; start: Work; draftKey: string }) {
  const [work, setWork, draft] = useKeptDraft(start, {
    name: draftKey,
    title: ({ definition }) => definition?.label ?? '',
    worthKeeping: isUnsaved,
  })
  const set = (change: Partial<Work>) => setWork((last) => ({ ...last, ...change }))
  const file = useFile((definition, revision, guessed) => {
    // A list replaces the fields of this register, but a YAML file with an id is that register.
    const own = definition.id === '' ? { definition: { ...definition, id: work.definition?.id ?? '' } } : undefined
    set({ ...(own ?? { definition, revision: revision ?? '' }), guessed, unsaved: true })
  })
  const detail = useDetail(catalog, work.definition?.id).data ?? null
  if (!draft.ready) return <Reading />
  const { definition } = work
  // The fields of a register that was sent, or of a built-in one, can't be replaced by a list's.
  const takesFile = (detail?.version ?? 0) === 0 && !catalog.built_in.some(({ id }) => id === definition?.id)
  const drop = (event: DragEvent) => {
    const [dropped] = event.dataTransfer.files
    if (dropped === undefined) return
    event.preventDefault()
    if (takesFile) file.reading.mutate(dropped)
  }
  return (
    <div className={css.dropArea} onDragOver={(event) => event.preventDefault()} onDrop={drop}>
      <DraftNote draft={draft} />
      {definition === null ? (
        <Start file={file} begin={(named) => set({ definition: named, unsaved: true })} />
      ) : (
        <Editor
          key={file.dropped?.list.name}
          {...{ catalog, detail, start, work, definition, set, file, takesFile }}
          kept={draft.kept}
        />
      )}
    </div>
  )
}

type File = ReturnType<typeof useFile>

function ChooseFile({ file, variant, children }: { file: File; variant: string; children: ReactNode }) {
  // A new input each time, so that the same file can be chosen again after it was corrected.
  const { submittedAt, mutate } = file.reading
  return (
    <FileButton key={submittedAt} accept={accepted} onChange={(chosen) => chosen && mutate(chosen)}>
      {(props) => (
        <Button variant={variant} {...props}>
          {children}
        </Button>
      )}
    </FileButton>
  )
}

function Start({ file, begin }: { file: File; begin: (definition: Definition) => void }) {
  const { t } = useWords(editorTexts, definitionsFirstTexts)
  const [label, setLabel] = useState('')
  const name = { id: 1, label: 'Họ và tên', type: 'name', required: true, personal: true } as const
  const hamlet = { id: 2, label: 'Thôn', type: 'hamlet' } as const
  const all = { id: 1, label: 'Tổng số', kind: 'count' } as const
  return (
    <Page
      title={t('editor.new')}
      lead={t('editor.lead')}
      width="narrow"
      back={{ to: definitionsPaths.registers, label: t('definitions.title') }}
    >
      {file.reading.isError && <ProblemNote error={file.reading.error} title={t('sheets.unreadable')} />}
      <div className={css.drop}>
        <strong>{t('editor.drop')}</strong>
        <p className={css.remark}>{t('editor.dropHint')}</p>
        {file.reading.isPending ? (
          <Reading />
        ) : (
          <ChooseFile file={file} variant="filled">
            {t('editor.chooseFile')}
          </ChooseFile>
        )}
      </div>
      <Card title={t('editor.fromNothing')}>
        <Form
          inline
          submitLabel={t('editor.begin')}
          submitProps={{ size: 'sm', variant: 'default' }}
          disabled={label.trim() === ''}
          onSubmit={() => begin({ id: '', label, fields: [name, hamlet], counts: [all] })}
        >
          <TextInput label={t('editor.name')} w={420} value={label} onChange={(e) => setLabel(e.currentTarget.value)} />
        </Form>
      </Card>
    </Page>
  )
}

type EditorProps = {
  catalog: Catalog
  detail: RegisterDetail | null
  start: Work
  work: Work
  definition: Definition
  set: (change: Partial<Work>) => void
  /** This machine has kept what was typed. */
  kept: boolean
  file: File
  takesFile: boolean
}

function Editor({ catalog, detail, start, work, definition, set, kept, file, takesFile }: EditorProps) {
  const { t, label } = useWords(editorTexts, definitionsFirstTexts)
  const api = useApi(editorCalls, definitionsCalls)
  const client = useQueryClient()
  const [asking, setAsking] = useState<'name' | 'discard'>()
  const verdict = useVerdict(definition, file.dropped)
  const change = (changed: Definition) => set({ definition: changed, unsaved: true })
  const editing = { definition, sent: detail?.sent ?? null, change, verdict, dropped: file.dropped }
  const builtIn = catalog.built_in.find(({ id }) => id === definition.id)
  // The province's draft doesn't keep this question, so it is answered before saving too.
  const guessed = (work.guessed ?? []).filter((id) => definition.fields.some((field) => field.id === id))
  const acceptance = useAcceptance(file.dropped?.list.content, verdict.layout)
  const chooseSheets = (sheets: SheetChoice[], otherColumns: boolean) => {
    if (file.dropped === null) return
    const { list, proposal } = file.dropped
    const isUnedited = JSON.stringify({ ...definition, id: '' }) === JSON.stringify(proposal.definition)
    file.chooseRows(sheets)
    if (otherColumns || isUnedited) file.reading.mutate({ ...list, sheets })
  }
  const store = useMutation({
    mutationFn: async (to: Recipients | null) => {
      const { draft, revision } = await api.saveDefinition(definition, work.revision)
      set({ definition: draft, revision, unsaved: false })
      if (to !== null) await api.sendDefinition(draft.id, { revision, ...to })
      return draft.id
    },
    onSettled: () => client.invalidateQueries({ queryKey: definitionsKey }),
    onSuccess: (id, to) => to !== null && navigate(definitionsPaths.register(id)),
  })
  const writeOut = useMutation({
    mutationFn: () => api.writeDefinition(definition),
    onSuccess: ({ name = 'so.yaml', yaml }) => saveFile(new Blob([yaml], { type: 'application/yaml' }), name),
  })
  const discard = () => {
    file.forget()
    store.reset()
    set({ guessed: undefined })
    set(detail === null ? start : { definition: detail.draft, revision: detail.revision, unsaved: false })
    setAsking(undefined)
  }
  const actions = (
    <>
      {builtIn === undefined && (
        <Button variant="default" onClick={() => setAsking('name')}>
          {t('editor.rename')}
        </Button>
      )}
      {takesFile && (
        <ChooseFile file={file} variant="default">
          {t(file.dropped === null ? 'editor.chooseFile' : 'editor.otherFile')}
        </ChooseFile>
      )}
      <Button
        variant="default"
        disabled={!work.unsaved || guessed.length > 0}
        onClick={() => store.isPending || store.mutate(null)}
      >
        {t('editor.save')}
      </Button>
      <Menu>
        <Menu.Target>
          <Button variant="default">{t('editor.more')}</Button>
        </Menu.Target>
        <Menu.Dropdown>
          <Menu.Item disabled={verdict.problems.length > 0} onClick={() => writeOut.mutate()}>
            {t('editor.writeYaml')}
          </Menu.Item>
          <Menu.Item disabled={!work.unsaved} onClick={() => setAsking('discard')}>
            {t('editor.discard')}
          </Menu.Item>
          {detail !== null && (
            <Menu.Item onClick={() => navigate(definitionsPaths.register(detail.draft.id))}>
              {t(detail.version === 0 ? 'editor.removeDraft' : 'definitions.whoHas')}
            </Menu.Item>
          )}
        </Menu.Dropdown>
      </Menu>
    </>
  )
  const version = detail?.version ?? 0
  const state = work.unsaved || detail?.changed !== false ? (version > 0 ? 'changed' : 'draft') : 'sent'
  const lead = (
    <>
      {file.dropped && <Origin dropped={file.dropped} />}
      {t(`editor.state.${state}`, { version })}
      {work.unsaved && kept && ` · ${t('editor.kept')}`}
      <Problems of={verdict.problems.filter(({ field, count, list }) => (field ?? count ?? list) === undefined)} />
    </>
  )
  const kind = builtIn !== undefined ? 'extend' : version > 0 ? 'change' : 'new'
  const error = store.error ?? writeOut.error ?? verdict.error
  return (
    <Page title={t(`editor.title.${kind}`, { label: definition.label })} lead={lead} actions={actions}>
      {file.reading.isError && <ProblemNote error={file.reading.error} title={t('sheets.unreadable')} />}
      {error !== null && <ProblemNote error={error} />}
      {file.leftOut.length > 0 && (
        <Note tone="wait" title={t('editor.leftOut')}>
          {file.leftOut.map(label).join('; ')}
        </Note>
      )}
      {file.dropped?.proposal.unheaded?.map(({ letter, cells }) => (
        <Note key={letter} tone="wait">
          {t('editor.unheaded', { letter, count: cells })}
        </Note>
      ))}
      <FileLayout
        oneSheet
        layout={verdict.layout}
        choices={file.dropped?.list.sheets}
        choose={chooseSheets}
        acceptance={acceptance}
      />
      {guessed.length > 0 && <Note tone="wait">{t('editor.guessedColumns', { n: guessed.length })}</Note>}
      <div key={file.dropped?.read} className={css.cards}>
        <FieldsCard
          {...editing}
          builtIn={builtIn}
          guessed={guessed}
          confirm={(id) => set({ guessed: guessed.filter((other) => other !== id) })}
        />
        <Preview {...editing} />
        {builtIn?.countable === false ? <span /> : <CountsCard {...editing} />}
        <SendCard
          deliveries={detail?.communes}
          waves={catalog.waves}
          problems={verdict.problems.length + guessed.length + (acceptance.waits ? 1 : 0)}
          busy={store.isPending}
          send={store.mutate}
        />
      </div>
      {asking === 'name' && <NameDialog {...editing} close={() => setAsking(undefined)} />}
      {asking === 'discard' && (
        <FormDialog
          title={t('editor.discard')}
          submitLabel={t('editor.discard')}
          onSubmit={discard}
          onClose={() => setAsking(undefined)}
        >
          <p>{t('editor.discardHint')}</p>
        </FormDialog>
      )}
    </Page>
  )
}

/** Says what was read from the dropped list. */
function Origin({ dropped: { list, proposal } }: { dropped: Dropped }) {
  const { t } = useWords(editorTexts)
  const facts = [
    t('editor.from', { name: list.name, rows: proposal.rows, fields: proposal.sources.length }),
    proposal.dropped.length > 0 && t('editor.droppedColumns', { names: proposal.dropped.join(', ') }),
    proposal.skipped > 0 && t('editor.skippedRows', { count: proposal.skipped }),
  ]
  return <>{facts.filter(Boolean).join(', ')} · </>
}

function NameDialog(props: { definition: Definition; change: (definition: Definition) => void; close: () => void }) {
  const { t } = useWords(editorTexts)
  const [label, setLabel] = useState(props.definition.label)
  const finish = () => {
    props.change({ ...props.definition, label })
    props.close()
  }
  return (
    <FormDialog title={t('editor.rename')} onClose={props.close} onSubmit={finish} submitLabel={t('editor.done')}>
      <TextInput
        data-autofocus
        label={t('editor.name')}
        value={label}
        onChange={(e) => setLabel(e.currentTarget.value)}
      />
    </FormDialog>
  )
}
