// A reception at the counter: what for, who, which papers, until when. Everything that the
// office knows stands there already; Ctrl+Enter saves it and prints the slip.
import { Button, Checkbox } from '@mantine/core'
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { useSearch } from 'wouter/use-browser-location'
import { readsSettings } from '../../../base/api/changes'
import { PaperReader, type FromPaper } from '../suggest/PaperReader'
import { isKeyUsed, newKey } from '../../../base/api/idempotency'
import { useApi, useNode } from '../../../base/api/queries'
import type { Collection, Values } from '../../../base/api/types'
import { dotted } from '../../../base/format/text'
import { useKeptDraft, type FormDraft } from '../../../base/drafts/useKeptDraft'
import { useNotice } from '../../../base/ui/notices'
import { navigate, paths } from '../../../base/ui/router'
import { useKey, useSaveKeys } from '../../../base/ui/useSaveKeys'
import { asApplicant } from '../../people/residents/residents'
import { useWords } from '../../../base/i18n'
import { procedureText } from '../../../base/i18n/procedures'
import { useNow } from '../../../base/api/useNow'
import { holdersOf, otherThan, SharedNumber } from '../../people/households/SharedNumber'
import { findField } from '../../../base/schema/fields'
import { Form } from '../../../base/ui/Form'
import { useSecondLook } from '../../../feature/record/useSecondLook'
import { Card, Page } from '../../../base/ui/Page'
import { Reading } from '../../../base/ui/Reading'
import { questionsOf, unanswered, type Said } from './answers'
import { isReplaced, roleOf, rolesOf } from './applicant'
import { useQuestionLabel } from './AnswerInputs'
import { AsksCard } from './AsksCard'
import { doubtsAbout, slipDoubt, type Doubt } from './doubts'
import { DueCard } from './DueCard'
import { FeeCard } from './FeeInputs'
import { feeText } from './fees'
import { HamletInput } from './HamletInput'
import { PapersCard, tickAllKey } from './PapersCard'
import { lacksAmount, noFee } from './payment'
import { PersonCard } from './PersonCard'
import { knownPerson, readCard } from './person'
import { ProcedureFinder } from './ProcedureFinder'
import css from './reception.module.css'
import { Similar } from './Similar'
import {
  declinedField,
  emptyDraft,
  fields,
  isTyped,
  knownIn,
  missingPapers,
  saidIn,
  toValues,
  withRequiredPapers,
  type Draft,
} from './state'
import { TypeAhead } from './TypeAhead'
import { useDue } from './useDue'
import { useHouseholdOffers } from './useHouseholdOffers'
import { usePreviewState } from './usePreview'
import { useSaveReception } from './useSaveReception'
import { residentsCalls } from '../../people/residents/calls'
import { receptionCalls } from './calls'
import { hamletsFirstTexts } from '../../people/hamlets/texts.first'
import { receptionTexts } from './texts'

type PageProps = { collection: Collection; openWhole: (values: Values) => void }

export function ReceptionPage({ collection, openWhole }: PageProps) {
  const { t } = useWords(receptionTexts)
  // A reception that begins from the search has its procedure, and one from a person's page has that person. Each has
  // its own draft, so that one citizen's data never gets into another's form.
  const search = new URLSearchParams(useSearch())
  const asked = { procedure: search.get('procedure') ?? '', of: search.get('of') ?? '' }
  const name = ['reception', collection.id, asked.procedure, asked.of].filter((part) => part !== '').join('.')
  const title = t('reception.title')
  const [draft, setDraft, kept] = useKeptDraft(emptyDraft, {
    name,
    register: collection.id,
    title: ({ person, what }) => dotted(person.name.trim() || title, procedureText(what)),
    worthKeeping: isTyped,
  })
  const set = useCallback((change: Partial<Draft>) => setDraft((last) => changed(last, change)), [setDraft])
  if (!kept.ready)
    return (
      <Page title={title} focus={asked.procedure !== ''}>
        <Reading />
        {asked.procedure === '' && <TypeAhead onText={(text) => set({ asked: text })} />}
      </Page>
    )
  return <Reception key={name} {...{ collection, draft, set, kept, openWhole }} begunWith={asked} />
}

type Props = PageProps & {
  begunWith: { procedure: string; of: string }
  draft: Draft
  set: (change: Partial<Draft>) => void
  kept: FormDraft
}

function Reception({ collection, begunWith, draft, set: keep, kept, openWhole }: Props) {
  const { t, label, language } = useWords(hamletsFirstTexts, receptionTexts)
  const labelOf = useQuestionLabel()
  const api = useApi(receptionCalls)
  const client = useQueryClient()
  const notice = useNotice()
  // An emptied form has no key, so each citizen's reception gets its own.
  const key = useMemo(() => draft.key || newKey(), [draft.key])
  const set = useCallback((change: Partial<Draft>) => keep({ key, sentMs: null, ...change }), [keep, key])
  const now = useNow()
  const procedure = useQuery({
    queryKey: ['procedure', draft.code],
    ...readsSettings,
    queryFn: () => api.procedure(draft.code),
    enabled: draft.code !== '',
    staleTime: Infinity,
  }).data
  const { data: due, isLoading: dueLoading, error: dueError } = useDue(draft, now)
  const saving = useSaveReception(collection, kept.saved)
  const form = useRef<HTMLFormElement>(null)
  // The finder selects its text when it takes the focus, so the next key would replace those that she has typed ahead.
  const [typedAhead] = useState(kept.restoredMs === null ? draft.asked.length : 0)
  useLayoutEffect(() => {
    const finder = form.current?.querySelector<HTMLInputElement>('[name="procedure"]')
    if (typedAhead > 0) finder?.setSelectionRange(typedAhead, typedAhead)
  }, [typedAhead])
  const look = useSecondLook<Doubt>()
  const [attempt, setAttempt] = useState(0)
  const questions = questionsOf(collection, draft.code)
  const roles = rolesOf(collection, draft.code)
  const said = saidIn(collection, draft)
  const role = roleOf(roles, draft)
  const answer = (answers: Said) => set({ said: { ...draft.said, ...answers } })
  const offers = useHouseholdOffers({ person: draft.person, roles, role, said, answer })
  const missing = missingPapers(procedure, draft)
  const open = unanswered(questions, said).map(({ field }) => field.name)
  const doubts = look.doubts.filter(({ lacks }) => lacks === undefined || [...open, ...missing].includes(lacks))
  const isPointedOut = (name: string) => doubts.some(({ lacks }) => lacks === name)
  const asksForPapers = missing.length > 0 && missing.every(isPointedOut)
  const minute = Math.floor((now ?? 0) / 60_000) * 60_000
  const { preview, answeredFor, failed } = usePreviewState(
    collection.id,
    toValues(collection, draft, undefined, undefined, minute),
    draft.code !== '' && now !== null,
  )
  const feeLoading = draft.code !== '' && !failed && answeredFor?.[fields.code] !== draft.code
  const tickAll = async () => {
    if (draft.code === '') return
    set(withRequiredPapers(procedure ?? (await api.procedure(draft.code)), draft))
  }
  useKey(
    (event) => event.key === tickAllKey,
    () => void tickAll().catch(() => undefined),
  )
  const [lacking, setLacking] = useState(false)
  const focus = (input: string) => form.current?.querySelector<HTMLElement>(`#${input}, [name="${input}"]`)?.focus()
  const checkAndSave = async (print: boolean) => {
    if (now === null) return
    if (draft.what === '' || draft.person.name.trim() === '') return setLacking(true)
    const [found, holders] = await Promise.all([
      doubtsAbout(api, { t, label, language, labelOf }, collection, draft, now),
      client.query(holdersOf(api, draft.person.number)).catch(() => []),
    ])
    if (otherThan(draft.person.name, holders).length > 0) found.unshift(slipDoubt('otherName', t))
    if (!(await look.passes(() => found))) return
    // A payment needs its amount, which the node may not know.
    if (lacksAmount(draft.fee, preview?.fee ?? null)) return
    const sentMs = draft.sentMs ?? now
    keep({ key, sentMs })
    await saving.mutateAsync({ draft: { ...draft, key }, now: sentMs, print }).catch((error: unknown) => {
      if (isKeyUsed(error)) set({ key: newKey() }) // she is told so, and may save this as another dossier
    })
  }
  const busy = useRef(false) // `saving.isPending` comes too late for the second of two quick clicks
  const submit = (print: boolean) => {
    if (busy.current || saving.isSuccess) return
    busy.current = true
    saving.reset()
    setAttempt((n) => n + 1)
    void checkAndSave(print).finally(() => (busy.current = false))
  }
  useSaveKeys(() => submit(true))
  const toStart = () => requestAnimationFrame(() => focus('procedure'))
  const toPerson = () => requestAnimationFrame(() => focus('person-name'))
  const fromPaper = ({ procedure: code, what = '', ...person }: FromPaper) => {
    set({
      person: { ...draft.person, ...person },
      ...(code === undefined || code === draft.code ? {} : { ...chosen, asked: what, code, what }),
    })
    if (code === undefined && draft.what === '') toStart()
    else toPerson()
  }
  useAskedFor(begunWith.procedure, draft, set, toPerson)
  useAskedBy(begunWith.of, draft, set)
  const beginAgain = () => {
    look.forget()
    setLacking(false)
    saving.reset()
    toStart()
  }
  const startOver = () => {
    kept.discard()
    beginAgain()
  }
  const earlier = kept.earlier && { ...kept.earlier, open: async () => kept.earlier?.open().then(beginAgain) }
  const park = async () => {
    if (busy.current || !(await kept.park())) return
    notice(t('drafts.parked'), t('drafts.parkedHint'))
    navigate(paths.new(collection.id), { replace: true })
    beginAgain()
  }
  // Somebody else was picked, scanned or cleared, rather than one field typed in.
  const isOther = ({ name, number, address }: Draft['person']) =>
    address !== draft.person.address && (name !== draft.person.name || number !== draft.person.number)
  const remarks = (
    <p className={css.kept}>
      {kept.kept && <b>{t('reception.kept')}</b>} <span className={css.keys}>{t('reception.keys')}</span>{' '}
      {isTyped(draft) && (
        <>
          <button type="button" className={css.why} onClick={startOver}>
            {t('reception.clear')}
          </button>{' '}
          <Button variant="default" ml="xs" onClick={({ detail }) => detail < 2 && void park()}>
            {t('drafts.park')}
          </Button>
        </>
      )}
    </p>
  )
  const title = t('reception.title')
  const heading = draft.what === '' ? title : `${title}: ${procedureText(procedure?.short || draft.what)}`
  return (
    <Page title={heading} tabTitle={title} actions={remarks} focus={false}>
      <Form
        ref={form}
        draft={{ ...kept, earlier, discard: startOver }}
        onSubmit={() => submit(true)}
        attempt={attempt}
        doubts={doubts}
        error={saving.error}
        errorTitle={t('problem.notSaved')}
        enterSubmits={false}
        submitLabel={
          saving.isPending ? t('record.saving') : t(asksForPapers ? 'reception.saveAndAsk' : 'reception.saveAndPrint')
        }
        submitProps={{ size: 'sm', 'aria-keyshortcuts': 'Control+Enter' }}
        actions={
          // The second half of a double click must not answer the warning that the first half raised.
          <Button variant="default" onClick={({ detail }) => detail < 2 && submit(false)}>
            {t('reception.saveOnly')}
          </Button>
        }
      >
        <div className={css.columns}>
          <div className={css.column}>
            <PaperReader
              wanted={['procedure', 'name', 'number', 'born', 'address', 'phone']}
              has={(part) => (part === 'procedure' ? draft.what : draft.person[part])}
              onAccept={fromPaper}
            />
            <ProcedureFinder
              label={t('reception.what')}
              text={draft.asked}
              onText={(text) => {
                const person = readCard(text) // The form opens in this field, and she may scan the card first.
                set({
                  ...chosen,
                  code: '',
                  what: '',
                  ...(person === null ? { asked: text } : { asked: '', person, hamlet: '' }),
                })
              }}
              onPick={({ code, name }) => {
                set({ ...chosen, asked: procedureText(name), code, what: name })
                focus('person-name') // A frame later, her next keys would already have gone astray.
              }}
              error={lacking && draft.what === '' ? t('reception.whatNeeded') : undefined}
              autoFocus
            />
            <PersonCard
              person={draft.person}
              set={(person) => set({ person, ...(isOther(person) ? { hamlet: '' } : {}) })}
              hamlet={<HamletInput collection={collection} draft={draft} set={set} />}
              wrong={lacking && draft.person.name.trim() === ''}
            />
            <SharedNumber name={draft.person.name} number={draft.person.number} />
            <Similar collection={collection} draft={draft} />
            {questions.length > 0 && (
              <AsksCard
                questions={questions}
                said={said}
                set={(field, typed) => answer({ [field]: typed })}
                offers={offers}
                known={knownIn(collection, draft)}
                open={open.filter(isPointedOut)}
                warnings={preview?.warnings ?? []}
                roles={roles}
                role={draft.role === null ? null : role}
                setRole={(name) => set({ role: name })}
              />
            )}
          </div>
          <div className={css.column}>
            {procedure !== undefined && (
              <PapersCard warned={asksForPapers} procedure={procedure} draft={draft} set={set} />
            )}
            {draft.what !== '' && (
              <DueCard
                key={kept.restoredMs}
                procedure={procedure}
                draft={draft}
                set={set}
                due={due}
                loading={dueLoading}
                error={dueError}
              />
            )}
            {draft.what !== '' && collection.fee !== undefined && (
              <FeeCard
                collection={collection}
                draft={draft.fee}
                set={(fee) => set({ fee })}
                preview={preview}
                loading={feeLoading}
                rules={(procedure?.fees ?? []).length > 0 ? feeText(procedure, t) : ''}
              />
            )}
            <Card title={t('reception.slip')} aside={t('reception.slipHint')}>
              {findField(collection, declinedField) !== undefined && (
                <Checkbox
                  label={t('hamlets.notices.declined')}
                  checked={draft.declined}
                  onChange={() => set({ declined: !draft.declined })}
                />
              )}
              <button
                type="button"
                className={css.again}
                onClick={() => {
                  kept.saved() // The whole form keeps it from here on.
                  openWhole(toValues(collection, { ...draft, waived: true }, procedure, due, now ?? 0))
                }}
              >
                {t('reception.whole')}
              </button>
            </Card>
          </div>
        </div>
      </Form>
    </Page>
  )
}

/** A role belongs to the applicant for whom it was chosen. */
function changed(draft: Draft, change: Partial<Draft>): Draft {
  const next = { ...draft, ...change }
  return isReplaced(draft.person, next.person) ? { ...next, role: null } : next
}

/** What another procedure asks anew. Answers stay, and count again wherever it asks the same. */
const chosen = { variant: 0, here: [], waived: false, role: null, fee: noFee, term: null }

function useAskedFor(asked: string, draft: Draft, set: Props['set'], toPerson: () => void) {
  const api = useApi(receptionCalls)
  const found = useQuery({
    queryKey: ['current procedure', asked],
    queryFn: async () => {
      const procedure = await api.procedure(asked)
      return procedure.replaced_by === null ? procedure : api.procedure(procedure.replaced_by.code)
    },
    enabled: asked !== '',
    staleTime: Infinity,
    gcTime: 0, // A rule may replace the procedure before the next reception.
  }).data
  const begun = useRef(false)
  useEffect(() => {
    if (found === undefined || begun.current) return
    begun.current = true
    if (draft.what === '') set({ ...chosen, asked: procedureText(found.name), code: found.code, what: found.name })
    toPerson()
  }, [found, draft.what, set, toPerson])
}

/** Fills in whom a record is about, unless somebody is written there. */
function useAskedBy(of: string, draft: Draft, set: Props['set']) {
  const api = useApi(residentsCalls, receptionCalls)
  const [collection = '', id = ''] = of.split('/')
  const commune = useNode().data?.commune?.name
  const found = useQuery({
    queryKey: ['records', 'applicant', collection, id, commune],
    queryFn: async () => {
      const resident = collection === 'residents' ? (await api.household(collection, id)).person : undefined
      return resident === undefined ? api.personOf(collection, id) : asApplicant(resident, commune)
    },
    enabled: id !== '',
  }).data
  const begun = useRef(false)
  useEffect(() => {
    if (found === undefined || begun.current) return
    begun.current = true
    if (draft.person.name === '') set({ person: knownPerson(found) })
  }, [found, draft.person.name, set])
}
