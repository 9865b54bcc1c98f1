// One record: seen, edited, moved on, settled. Also the page of a new one.
import { useEffect, useRef, useState, type ReactNode } from 'react'
import { useSearch } from 'wouter/use-browser-location'
import { asProblem } from '../../base/api/problem'
import { useApi, useReadOnly, useRecord, useSearchPage } from '../../base/api/queries'
import type { Collection, CollectionProps, Rec, Values } from '../../base/api/types'
import { Link, navigate, paths } from '../../base/ui/router'
import { useShortcuts } from '../../base/ui/shortcuts'
import { DossierPage } from '../../office/dossiers/dossier/DossierPage'
import { useWords } from '../../base/i18n'
import { NewDocumentPage } from '../../office/documents/outgoing/NewDocumentPage'
import { OutgoingPage } from '../../office/documents/outgoing/OutgoingPage'
import { outgoing } from '../../office/documents/outgoing/proposals'
import { incoming } from '../../office/documents/numbering/doubts'
import { DropInvitation, useDroppedFiles } from '../../office/documents/pdftext/dropped'
import { lazyComponent } from '../../base/loading'
import { ReceptionPage } from '../../office/dossiers/reception/ReceptionPage'
import { receives } from '../../office/dossiers/reception/state'
import { useInForce, useUnchanged } from '../../office/rules/inForce'
import { Note } from '../../base/ui/Note'
import { Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { useFocusAfterDeletion } from '../../feature/record/Deletion'
import { takePrefill } from '../../feature/record/prefill'
import { RecordForm } from '../../feature/record/RecordForm'
import { useEditedFields } from '../../feature/record/Editing'
import type { Handover } from '../../feature/record/useRecordForm'
import { useSavedNotice } from '../../feature/record/useSavedNotice'
import { RecordView } from './RecordView'
import { inboxCalls } from '../../office/registers/inbox/calls'
import { listTexts } from '../../feature/list/texts'
import { readingTexts } from '../../office/documents/pdftext/texts'
import { householdRegisters, povertyReviews } from '../../office/people/households/registers'
import { householdsTexts } from '../../office/people/households/texts'
import { recordPageTexts } from './texts'

const ReadingPage = lazyComponent(() => import('../../office/documents/pdftext/ReadingPage'), 'ReadingPage')

function useSaved() {
  const notice = useSavedNotice()
  return (record: Rec) => {
    notice(record)
    navigate(paths.record(record.collection, record.id), { replace: true, unguarded: true })
  }
}

export function NewPage(props: CollectionProps) {
  return props.collection.id === 'office' ? <NewOffice {...props} /> : <NewRecord {...props} />
}

/** An office has one record of itself. Once that exists, it is changed in the settings. */
function NewOffice(props: CollectionProps) {
  const { id } = props.collection
  const found = useSearchPage(id, { limit: 1 })
  // Only the first answer counts, so that the form stays while she types and saves.
  const [exists, setExists] = useState<boolean | null>(null)
  if (exists === null && !found.isPending) setExists((found.data?.total ?? 0) > 0)
  useEffect(() => {
    if (exists === true) navigate(paths.list(id), { replace: true })
  }, [exists, id])
  return exists === false ? <NewRecord {...props} /> : <Reading />
}

function NewRecord({ schema, collection }: CollectionProps) {
  const { t, label } = useWords(listTexts, readingTexts, householdsTexts)
  // These registers are named after their lists, and what is added is one row.
  const ofHouseholds = ([...householdRegisters, povertyReviews] as const).find((id) => id === collection.id)
  const title = ofHouseholds ? t(`adding.${ofHouseholds}`) : t('record.new', { what: label(collection.label) })
  const api = useApi(inboxCalls)
  const saved = useSaved()
  const [prefill] = useState(() => takePrefill(collection.id))
  const onSaved = (record: Rec) => {
    saved(record)
    // What fails here stays in the inbox, where it can be taken off again.
    if (prefill?.settles !== undefined) void api.dismiss(prefill.settles).catch(() => undefined)
  }
  const [whole, setWhole] = useState<Values | null>(null)
  const isSetting = collection.place === 'settings' && (collection.single === true || collection.defaults?.length === 1)
  const inForce = useInForce(isSetting)
  const unchanged = useUnchanged(collection, inForce.data)
  const dropped = useDroppedFiles(collection.id)
  const handover = useRef<Handover>(null)
  const [carried, setCarried] = useState<Handover | null>(null)
  const addFirst = (files: File[]) => {
    setCarried(handover.current)
    dropped.add(files)
  }
  // These registers have a page of their own, so the address says when a reload or a draft needs the whole form.
  const hasOwnPage = receives(collection) || collection.id === outgoing
  const begun = prefill !== null || whole !== null
  const asksForWhole = new URLSearchParams(useSearch()).has('whole')
  useEffect(() => {
    if (begun && hasOwnPage) navigate(`${paths.new(collection.id)}?whole`, { replace: true })
  }, [begun, hasOwnPage, collection.id])
  if (!begun && !asksForWhole && receives(collection))
    return <ReceptionPage collection={collection} openWhole={setWhole} />
  if (!begun && !asksForWhole && collection.id === outgoing)
    return <NewDocumentPage schema={schema} collection={collection} />
  if (dropped.files.length > 0)
    return <ReadingPage schema={schema} collection={collection} {...dropped} carried={carried} onSaved={saved} />
  if (isSetting && inForce.isPending) return <Reading />
  return (
    <Frame collection={collection} title={title} focus={false}>
      {collection.retired === true && <Note tone="wait">{t('definitions.retiredNote')}</Note>}
      {ofHouseholds === 'residents' && prefill?.values['Ho'] === undefined && (
        <Note tone="plain">
          <p>
            {t('adding.noHousehold', { button: title })}{' '}
            <Link to={paths.list('households')}>{t('adding.findHousehold')}</Link>
          </p>
        </Note>
      )}
      {isSetting && inForce.isError && <ProblemNote error={inForce.error} />}
      {collection.id === incoming && <DropInvitation add={addFirst} />}
      <RecordForm
        schema={schema}
        collection={collection}
        record={null}
        initial={prefill?.values ?? whole ?? undefined}
        untouched={isSetting && !begun ? unchanged : undefined}
        begun={begun}
        handover={handover}
        onSaved={onSaved}
        onCancel={() => navigate(paths.list(collection.id))}
      />
    </Frame>
  )
}

type RecordPageProps = CollectionProps & { id: string }

export function RecordPage({ schema, collection, id }: RecordPageProps) {
  const { t, label } = useWords(recordPageTexts)
  const record = useRecord(collection.id, id)
  useFocusAfterDeletion(record.data)
  const readOnly = useReadOnly(collection)
  const editing = useEditedFields() !== null
  useShortcuts(readOnly || editing ? {} : { n: () => navigate(paths.new(collection.id)) })
  if (record.data === undefined) {
    const missing = record.isError && asProblem(record.error).code === 'not_found'
    return (
      <Frame collection={collection} title={label(collection.label)}>
        {missing ? (
          <Note tone="wait" title={t('record.notFound')} alert>
            {t('record.notFoundHint')}
          </Note>
        ) : record.isError ? (
          <ProblemNote error={record.error} title={t('problem.title')} />
        ) : (
          <Reading />
        )}
      </Frame>
    )
  }
  const deleted = record.data.deleted !== undefined
  if (collection.id === outgoing && !deleted && record.data.locked !== true)
    return <OutgoingPage key={id} schema={schema} collection={collection} record={record.data} readOnly={readOnly} />
  if (receives(collection) && !deleted)
    return <DossierPage key={id} schema={schema} collection={collection} record={record.data} readOnly={readOnly} />
  return <RecordView key={id} schema={schema} collection={collection} record={record.data} readOnly={readOnly} />
}

type FrameProps = {
  collection: Collection
  title: string
  focus?: boolean
  children: ReactNode
}

function Frame({ collection, title, focus = true, children }: FrameProps) {
  const { label } = useWords()
  const back = { to: paths.list(collection.id), label: label(collection.label) }
  useShortcuts(focus ? { Escape: () => navigate(back.to) } : {})
  return (
    <Page title={title} tabTitle={back.label} back={back} focus={focus} width={focus ? 'normal' : 'narrow'}>
      {children}
    </Page>
  )
}
