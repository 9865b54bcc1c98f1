// Enters a household, corrects one in all its entries, or gives several the same damage or relief.
import { Button, Checkbox } from '@mantine/core'
import { useRef, useState } from 'react'
import { useSendOnce } from '../../../base/api/idempotency'
import { asProblem } from '../../../base/api/problem'
import { useApi, useRecord, useWrite } from '../../../base/api/queries'
import type { Values } from '../../../base/api/types'
import { useKeptDraft } from '../../../base/drafts/useKeptDraft'
import { nameKey } from '../../../base/format/fold'
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { readChanges, readNew, typeIn, type Draft } from '../../../base/schema/draft'
import { layout, listOf } from '../../../base/schema/fields'
import { FormDialog } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Link, paths } from '../../../base/ui/router'
import { FieldInput } from '../../../feature/fields/FieldInput'
import { complaintTexts, placeErrors } from '../../../feature/record/complaints'
import { useSecondLook } from '../../../feature/record/useSecondLook'
import { Matches } from './Matches'
import { damageFields, damages, namingOf, useTexts, useUnitDoubts, valuesOf, type Pack } from './relief'
import css from './relief.module.css'
import type { AffectedHousehold } from '../calls'
import { recordTexts } from '../../../feature/record/texts'
import { reportsTexts } from '../texts'
import { reliefTexts } from './texts'

type Props = {
  pack: Pack
  day: string
  disaster?: string | undefined
  /** The households as they were when the dialog opened; none for a new one. */
  homes: AffectedHousehold[]
  listed: AffectedHousehold[]
  onSaved: () => void
  close: () => void
}

/** Stands in for a household's size that nobody has entered. */
const usualSize = 5

const casualties = ['Chet', 'MatTich', 'BiThuong']

const isUnsettled = ({ differing, entries, values }: AffectedHousehold) =>
  Boolean(differing) || entries.some((entry) => entry.values.Ho !== values.Ho)

export function DamageDialog({ pack, day, disaster, homes, listed, onSaved, close }: Props) {
  const { schema, collection } = pack
  const { t, label } = useWords(recordTexts, reliefTexts, reportsTexts)
  const api = useApi()
  const once = useSendOnce()
  const look = useSecondLook()
  const { text, describe } = useTexts(pack)
  const unitDoubts = useUnitDoubts(pack)
  const isNew = homes.length === 0
  const one = homes.length === 1 ? homes[0] : undefined
  const [wrong, setWrong] = useState<Record<string, string>>({})
  const [confirmed, setConfirmed] = useState(false)
  const [unsaved, setUnsaved] = useState<AffectedHousehold[]>([])
  // A retry builds on what this dialog has already saved, so that it doesn't conflict with it.
  const savedVersions = useRef(new Map<string, string>())
  const households = homes.map(({ id }) => id).join(' ')
  const titleOf = ({ ChuHo }: Draft) => {
    const head = ChuHo || (homes[0] ? text(homes[0], 'ChuHo') || t('relief.erased') : t('relief.type'))
    return t('relief.draft', { who: homes.length > 1 ? `${head} +${homes.length - 1}` : head })
  }
  const [typed, setTyped, kept] = useKeptDraft<Draft>(
    { households },
    {
      name: `relief.${day}.${homes[0]?.id ?? 'new'}.${homes.length}`,
      register: damages,
      title: titleOf,
      continues: (earlier) => earlier.households === households,
    },
  )
  const blank = Object.fromEntries(collection.fields.map(({ name }) => [name, '']))
  const opened = { ...blank, ...typeIn(collection, one ? valuesOf(one) : { Ngay: day }) }
  const draft = { ...opened, ...typed }
  const write = async (changes: Values) => {
    if (isNew) await once(changes, (key) => api.create(damages, { ...changes, ...namingOf(disaster) }, key))
    const failures = new Map<AffectedHousehold, unknown>()
    for (const home of homes) {
      for (const entry of home.entries) {
        // A loss on the house needs its class, which only another entry may have.
        const values =
          changes.GiaTriNha && !entry.values.Nha ? { Nha: valuesOf(home).Nha ?? null, ...changes } : changes
        const version = savedVersions.current.get(entry.id) ?? entry.version
        try {
          const saved = await api.change(damages, entry.id, { version, values })
          savedVersions.current.set(entry.id, saved.version)
        } catch (error) {
          failures.set(home, error)
        }
      }
    }
    setUnsaved([...failures.keys()])
    if (failures.size > 0) throw asProblem([...failures.values()][0])
  }
  const done = () => {
    kept.saved()
    onSaved()
    close()
  }
  const save = useWrite(['records'], write, { onSuccess: done })
  const tooManyCasualties = (changes: Values) => {
    if (![...casualties, 'SoKhau'].some((name) => name in changes)) return []
    return (isNew ? [changes] : homes.map((home) => ({ ...valuesOf(home), ...changes }))).flatMap((values, i) => {
      const n = casualties.reduce((sum, name) => sum + Number(values[name] ?? 0), 0)
      const size = Number(values.SoKhau ?? 0)
      const says = dotted(text({ values }, 'ChuHo'), t(size > 0 ? 'relief.tooMany' : 'relief.many', { n, size }))
      return n > (size || usualSize) ? [{ key: `casualties ${i} ${n} ${size}`, says }] : []
    })
  }
  const type = (into: string, value: string) => {
    // With another name or hamlet it is no longer the household that was taken from the list.
    const unlinks = typed.Ho && ['ChuHo', 'Thon'].includes(into)
    setTyped((last) => ({ ...last, ...(unlinks ? { Ho: '' } : {}), [into]: value }))
  }
  const submit = () => {
    // The link to the picked household holds the entries together even after their names are erased.
    const settled = one && confirmed ? [...(one.differing ?? []), ...(one.values.Ho ? ['Ho'] : [])] : []
    const { values, complaints } = isNew
      ? readNew(schema, collection, draft)
      : readChanges(schema, collection, opened, draft, settled)
    setWrong(complaintTexts(complaints, t))
    if (Object.keys(complaints).length > 0) return
    if (Object.keys(values).length === 0) return done()
    void look
      .passes(() => [...unitDoubts(values), ...tooManyCasualties(values)])
      .then((passes) => passes && save.mutate(values))
  }
  const errors = { ...(save.error === null ? {} : placeErrors(collection, asProblem(save.error)).fields), ...wrong }
  const namesakes = listed.filter(
    (home) => isNew && typed.ChuHo && nameKey(text(home, 'ChuHo')) === nameKey(typed.ChuHo),
  )
  const mayBeAnother = namesakes.length > 0 || 'HoKhac' in typed || one?.values.HoKhac === true
  const hidden = mayBeAnother ? ['Ngay', 'Dot'] : ['Ngay', 'Dot', 'HoKhac']
  const sections = layout(collection).filter((section, i) => section.label !== null && (i > 0 || homes.length < 2))
  return (
    <FormDialog
      title={isNew ? t('relief.type') : one ? t('relief.title') : t('relief.editChosen', { n: homes.length })}
      size="xl"
      onClose={close}
      onSubmit={submit}
      mutation={save}
      doubts={look.doubts}
      draft={kept}
    >
      {homes.length > 1 && <p>{t('relief.manyHint')}</p>}
      {one && <Entries pack={pack} home={one} close={close} />}
      {one?.differing && one.entries.map(({ id }) => <Conflicts key={id} pack={pack} id={id} />)}
      {one?.ranges && <p>{t('reports.storm.unsettled', { range: describe(one, Object.keys(one.ranges)) })}</p>}
      {one?.differing?.includes('Dot') && <p>{t('relief.unassigned')}</p>}
      {one && isUnsettled(one) && (
        <Checkbox
          label={t('relief.confirm')}
          checked={confirmed}
          onChange={(event) => setConfirmed(event.currentTarget.checked)}
        />
      )}
      {sections.map((section, i) => (
        <fieldset key={i} className={css.fields}>
          <legend>{section.label && label(section.label)}</legend>
          {section.fields
            .filter(({ name }) => !hidden.includes(name))
            .map((field) => (
              <FieldInput
                key={field.name}
                collection={collection}
                field={field}
                list={listOf(schema, field)}
                typed={draft[field.name] ?? ''}
                onType={type}
                error={errors[field.name]}
              />
            ))}
        </fieldset>
      ))}
      {draft.ChuHo && draft.Thon && !draft.Ho && draft.HoKhac !== 'true' && (
        <Matches
          pack={pack}
          head={draft.ChuHo}
          hamlet={draft.Thon}
          onTake={(values) => setTyped((last) => ({ ...last, ...typeIn(collection, values) }))}
        />
      )}
      {namesakes.map((home) => (
        <Note key={home.id} tone="wait">
          {t('relief.alreadyListed', { who: dotted(text(home, 'ChuHo'), home.hamlet, text(home, 'NamSinh')) })}
        </Note>
      ))}
      {unsaved.length > 0 && unsaved.length < homes.length && (
        <Note tone="bad" alert>
          {t('relief.partlySaved', {
            n: homes.length - unsaved.length,
            who: unsaved.map((home) => dotted(text(home, 'ChuHo') || t('relief.erased'), home.hamlet)).join('; '),
          })}
        </Note>
      )}
    </FormDialog>
  )
}

/** The values that machines gave one entry while they were apart. The dialog's fields have only one of each. */
function Conflicts({ pack, id }: { pack: Pack; id: string }) {
  const { t } = useWords(reliefTexts)
  const { heading, text } = useTexts(pack)
  const { data, error } = useRecord(damages, id)
  if (error) return <ProblemNote error={error} />
  return data?.conflicts.map((name) => {
    const said = data.cells?.[name]?.siblings.map(
      ({ value, officer }) => `${text({ values: { [name]: value } }, name) || '—'} (${officer})`,
    )
    return (
      <Note key={name} tone="wait">
        {t('relief.conflict', { field: heading(name), values: said?.join('; ') })}
      </Note>
    )
  })
}

function Entries({ pack, home, close }: { pack: Pack; home: AffectedHousehold; close: () => void }) {
  const { t } = useWords(reliefTexts)
  const api = useApi()
  const { text, describe } = useTexts(pack)
  const separate = useWrite(
    ['records'],
    ({ id, version }: AffectedHousehold['entries'][number]) =>
      api.change(damages, id, { version, values: { HoKhac: true, Ho: null } }),
    { onSuccess: close },
  )
  if (home.entries.length === 1) return <Link to={paths.record(damages, home.id)}>{t('relief.record')}</Link>
  const allLinked = home.entries.every(({ values }) => values.Ho !== undefined)
  const compared = [...new Set(['NamSinh', 'SoKhau', ...damageFields, ...(home.differing ?? [])])]
  return (
    <Note tone={home.differing ? 'wait' : 'plain'} title={t('relief.combinedHint')}>
      {home.entries.map((entry) => (
        <p key={entry.id}>
          <Link to={paths.record(damages, entry.id)}>{text(entry, 'ChuHo') || t('relief.erased')}</Link>
          {` (${t('relief.by', { by: entry.by })}) ${describe(entry, compared, home.differing ?? [])} `}
          {(allLinked || entry.values.Ho === undefined) && (
            <Button variant="default" size="compact-sm" onClick={() => separate.mutate(entry)}>
              {t('relief.separate')}
            </Button>
          )}
        </p>
      ))}
      {separate.isError && <ProblemNote error={separate.error} />}
    </Note>
  )
}
