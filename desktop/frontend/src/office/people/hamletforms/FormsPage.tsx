// The forms that hamlets have sent: those that wait, and those that were entered or returned.
import { Button } from '@mantine/core'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useRef, useState } from 'react'
import type { Schemas } from '../../../base/api/calls'
import { useApi, useRights, useWrite } from '../../../base/api/queries'
import { useNow } from '../../../base/api/useNow'
import { chooseDraft, chosenDraft } from '../../../base/drafts/choice'
import { draftsKey } from '../../../base/drafts/useKeptDraft'
import { showSince } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Page } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Link } from '../../../base/ui/router'
import { focusRow, Table, type Column } from '../../../base/ui/Table'
import { TabBar, Tabs } from '../../../base/ui/Tabs'
import { SearchBox } from '../../../feature/list/SearchBox'
import { useSelection } from '../../../feature/list/useSelection'
import { RequestsLink } from '../hamletquestions/RequestsLink'
import { hamletFormsCalls, type HamletForm, type HamletOutcome } from './calls'
import { EraseDialog } from './EraseDialog'
import { HamletFormDialog } from './FormDialog'
import css from './hamletforms.module.css'
import { hamletFormsPaths } from './paths'
import { formOfDraft, hamletFormsKey } from './queries'
import { alarmsOf, nameOf, Summary } from './Summary'
import { hamletFormsTexts } from './texts'
import { hamletFormsFirstTexts } from './texts.first'
import { GradesDialog, Outcomes, type Entered } from './Together'

const states = ['waiting', 'entered', 'returned'] as const
const perPage = 200

type Search = { state: HamletForm['state']; text: string; offset: number }

export function FormsPage() {
  const { t } = useWords(hamletFormsTexts, hamletFormsFirstTexts)
  const { may, known } = useRights()
  const [search, setSearch] = useState<Search>({ state: 'waiting', text: '', offset: 0 })
  const [erasing, setErasing] = useState(false)
  const rows = useRef<HTMLDivElement>(null)
  return (
    <Page
      title={t('hamletForms.title')}
      width="full"
      lead={known && !may('read') && t('inbound.noRight')}
      search={
        may('read') && (
          <SearchBox
            hint={t('inbound.search')}
            text={search.text}
            onText={(text) => setSearch({ ...search, text, offset: 0 })}
            toRows={() => focusRow(rows.current, 1)}
          />
        )
      }
      actions={
        <>
          <RequestsLink />
          {may('manage') && (search.state !== 'waiting' || !may('read')) && (
            <Button variant="default" onClick={() => setErasing(true)}>
              {t('inbound.erase')}
            </Button>
          )}
          {may('write') && (
            <Button variant="default" component={Link} to={hamletFormsPaths.slips}>
              {t('hamletSlips.title')}
            </Button>
          )}
        </>
      }
    >
      <div ref={rows} style={{ display: 'contents' }}>
        {may('read') && <List search={search} onSearch={setSearch} writes={may('write')} />}
      </div>
      {erasing && <EraseDialog close={() => setErasing(false)} />}
    </Page>
  )
}

function List({ search, onSearch, writes }: { search: Search; onSearch: (next: Search) => void; writes: boolean }) {
  const { t } = useWords(hamletFormsTexts, hamletFormsFirstTexts)
  const api = useApi(hamletFormsCalls)
  const now = useNow()
  const { state, text, offset } = search
  const { data, error, isPlaceholderData } = useQuery({
    queryKey: [...hamletFormsKey, 'search', search],
    queryFn: () => api.hamletForms(search),
    placeholderData: keepPreviousData,
  })
  const forms = data?.forms ?? []
  const [opened, open] = useState(() => formOfDraft(chosenDraft()) ?? null)
  const drafts = useQuery({ queryKey: draftsKey, queryFn: api.drafts, enabled: writes, gcTime: 0 }).data
  const isCorrected = (form: HamletForm) => drafts?.some(({ key }) => formOfDraft(key) === form.id) === true
  const close = () => {
    // A form that no longer waits has no fields to take the chosen draft, and would open at each visit.
    if (formOfDraft(chosenDraft()) === opened) chooseDraft('')
    open(null)
  }
  const [selected, select] = useState<string[]>([])
  const [grading, setGrading] = useState<HamletForm[] | null>(null)
  const [entered, setEntered] = useState<Entered[]>([])
  const show = (outcomes: HamletOutcome[], of: HamletForm[]) =>
    setEntered(of.flatMap((form) => outcomes.filter(({ id }) => id === form.id).map((one) => ({ ...one, form }))))
  const enter = useWrite([], async ({ some, ...more }: { some: HamletForm[] } & Partial<Schemas['HamletEntries']>) => {
    show((await api.enterHamletForms({ ...more, ids: some.map(({ id }) => id) })).outcomes, some)
    select((ids) => ids.filter((id) => !some.some((form) => form.id === id)))
    setGrading(null)
  })
  // The write is pending until the whole page has been read again, which she needn't wait for to take other forms.
  const enterOnce = (some: HamletForm[]) => {
    const pending = enter.isPending ? enter.variables.some : []
    if (!some.some((form) => pending.some(({ id }) => id === form.id))) enter.mutate({ some })
  }
  const decides = writes && state === 'waiting'
  // Her corrections are sent only from a form's own dialog.
  const plain = forms.filter((form) => !isCorrected(form))
  // Only what she can see is entered, whatever she has ticked in another search.
  const chosen = plain.filter((form) => form.state === 'waiting' && selected.includes(form.id))
  const enterChosen = () => {
    if (chosen.some(({ form }) => form === 'damage')) setGrading(chosen)
    else enterOnce(chosen)
  }
  const titled = plain.map((form) => ({ id: form.id, title: nameOf(form, t) }))
  const ticks = useSelection(titled, { selected, select }, Infinity)
  const step = (form: HamletForm) => {
    const needsLook = isCorrected(form) || form.listed || form.unfit || form.doubts || form.erased || !form.register
    // The second half of a double click would hit the row that has moved up.
    const press = ({ detail }: { detail: number }) => {
      if (detail > 1) return
      if (needsLook || form.house) open(form.id)
      else enterOnce([form])
    }
    return (
      <Button variant="default" data-next="" onClick={press}>
        {t(form.listed ? 'inbound.compare' : needsLook ? 'inbound.look' : 'inbound.enter')}
      </Button>
    )
  }
  const columns: (Column<HamletForm> | false)[] = [
    decides && {
      ...(ticks as Column<HamletForm>),
      cell: (form, i) => !isCorrected(form) && ticks.cell?.({ ...form, title: nameOf(form, t) }, i),
    },
    { id: 'hamlet', header: t('inbound.hamlet'), width: 'fit', value: (form) => form.hamlet },
    { id: 'name', header: t('inbound.about'), width: '20%', primary: true, value: (form) => nameOf(form, t) },
    { id: 'content', header: t('inbound.content'), cell: (form) => <Summary form={form} /> },
    { id: 'at', header: t('inbound.received'), width: '104px', value: (form) => showSince(form.received_ms, now ?? 0) },
    decides && { id: 'step', header: '', kind: 'actions', cell: (form) => form.state === 'waiting' && step(form) },
  ]
  const turn = (by: number, label: string) => (
    <Button variant="default" onClick={() => onSearch({ ...search, offset: offset + by })}>
      {label}
    </Button>
  )
  const total = data?.total ?? 0
  const unseen = state === 'waiting' && Boolean(data?.unseen) && t('inbound.unseen', { n: data?.unseen })
  const isAllUnseen = unseen !== false && text === '' && forms.length === 0
  return (
    <>
      <TabBar>
        <Tabs
          name={t('hamletForms.title')}
          options={states}
          chosen={state}
          words={(one) => t(`inbound.state.${one}`)}
          count={(one) => (one === 'waiting' || text !== '' ? data?.counts[one] : undefined)}
          choose={(one) => onSearch({ state: one, text, offset: 0 })}
        />
      </TabBar>
      {enter.isError && grading === null && <ProblemNote error={enter.error} />}
      <Table
        label={t('hamletForms.title')}
        columns={columns.filter((column) => column !== false)}
        rows={data?.forms}
        error={error}
        rowKey={({ id }) => id}
        rowProps={(form) => ({ tone: form.state === 'waiting' && alarmsOf(form, t).length > 0 ? 'urgent' : undefined })}
        onOpen={({ id }) => open(id)}
        empty={isAllUnseen ? unseen : t(text === '' ? `inbound.empty.${state}` : 'inbound.notFound')}
        steady={isPlaceholderData ? undefined : JSON.stringify(search)}
        pageKeys
      />
      {unseen && !isAllUnseen && <p className={css.quiet}>{unseen}</p>}
      {(offset > 0 || total > perPage) && (
        <Button.Group>
          {offset > 0 && turn(-perPage, t('inbound.earlier'))}
          {total > offset + perPage && turn(perPage, t('inbound.later'))}
        </Button.Group>
      )}
      {writes && entered.length + chosen.length > 0 && (
        // It stands below the list, so that no row moves under the pointer.
        <div className={css.bar}>
          {entered.length > 0 && <Outcomes entered={entered} open={open} close={() => setEntered([])} />}
          {chosen.length > 0 && (
            <div>
              <Button onClick={enterChosen}>{t('inbound.enterSome', { n: chosen.length })}</Button>
            </div>
          )}
        </div>
      )}
      {grading && (
        <GradesDialog
          forms={grading}
          mutation={enter}
          enter={(more) => enter.mutate({ some: grading, ...more })}
          close={() => setGrading(null)}
        />
      )}
      {opened !== null && (
        <HamletFormDialog id={opened} close={close} onEntered={(outcome, form) => show([outcome], [form])} />
      )}
    </>
  )
}
