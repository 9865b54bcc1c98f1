// Words a directive. Opened from a figure, it starts with that figure and the unit in view.
import { Autocomplete, Button, MultiSelect, NativeSelect, Textarea, TextInput } from '@mantine/core'
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useSendOnce } from '../../base/api/idempotency'
import { useApi, useAtProvince, useRights, useSchema } from '../../base/api/queries'
import { dotted } from '../../base/format/text'
import { useKeptDraft } from '../../base/drafts/useKeptDraft'
import { navigate, paths } from '../../base/ui/router'
import { officeDay, plusDays, readDay, showDate } from '../../base/format/time'
import { readQuantity } from '../../base/schema/numbers'
import { showPeriod } from '../overview/periods'
import { useFigures } from '../overview/queries'
import { useFigureWords } from '../overview/words'
import { useNow } from '../../base/api/useNow'
import { CommunePicker } from '../../feature/network/CommunePicker'
import { DateField } from '../../base/ui/DateField'
import { FieldGrid, FormDialog } from '../../base/ui/Form'
import { dimensions, type Card, type Question } from '../overview/calls'
import { type DirectiveDraft, directivesCalls } from './calls'
import { useDirectives } from './queries'
import { directivesTexts } from './texts'

type Typed = {
  text: string
  owner: string
  issued: string
  deadline: string
  by: string
  units: string[]
  figures: string[]
  targets: Record<string, string>
}

/** With `communes`, the directive is proposed for those. For a sector, it is proposed for its `procedures`. */
export function IssueButton({
  figure,
  question,
  communes,
  procedures = [],
  quiet = false,
}: {
  figure?: Card
  question: Question
  communes?: string[]
  procedures?: string[]
  /** It isn't the page's main step. */
  quiet?: boolean
}) {
  const { t } = useFigureWords(directivesTexts)
  const now = useNow()
  const province = useAtProvince()
  const may = useDirectives(0, useRights().may('write')).data?.may_issue === true
  const [open, setOpen] = useState(false)
  if (!may || now === null) return null
  const unit = province ? question.commune : question.key === '-' ? undefined : question.key
  const proposed: Typed = {
    text: '',
    owner: '',
    issued: showDate(officeDay(now)),
    deadline: showDate(plusDays(officeDay(now), 30)),
    by: province || unit === undefined ? '' : (question.by ?? ''),
    units: communes ?? (unit === undefined ? [] : [unit]),
    ...(!province && question.by === 'sector' && { by: procedures.length > 0 ? 'kind' : '', units: procedures }),
    figures: figure ? [figure.id] : [],
    targets: figure ? { [figure.id]: String(figure.target ?? '') } : {},
  }
  return (
    <>
      <Button variant={quiet ? 'default' : 'filled'} onClick={() => setOpen(true)}>
        {communes ? t('directives.issueTo', { n: communes.length }) : t('directives.issue')}
      </Button>
      {open && <IssueDialog now={now} proposed={proposed} close={() => setOpen(false)} />}
    </>
  )
}

function draftOf(typed: Typed, now: number): DirectiveDraft {
  const day = (text: string) => readDay(text, now) ?? ''
  const target = (text = '') => readQuantity(text, 0) ?? readQuantity(text, 2) ?? NaN
  const by = dimensions.find((known) => known === typed.by)
  const aims = typed.figures.map((figure) => ({ figure, target: target(typed.targets[figure]) }))
  return {
    text: typed.text.trim(),
    owner: typed.owner.trim(),
    issued: day(typed.issued),
    deadline: day(typed.deadline),
    units: typed.units,
    aims,
    ...(by && { by }),
  }
}

function IssueDialog({ now, proposed, close }: { now: number; proposed: Typed; close: () => void }) {
  const { t, label, amount } = useFigureWords(directivesTexts)
  const api = useApi(directivesCalls)
  const once = useSendOnce()
  const client = useQueryClient()
  const province = useAtProvince()
  const lists = useSchema().data?.code_lists
  const [tried, setTried] = useState(false)
  const [changed, setChanged, kept] = useKeptDraft<Partial<Typed>>(
    {},
    {
      name: ['directive', ...proposed.figures].join('.'),
      title: ({ text }) => dotted(t('directives.issue'), text),
    },
  )
  const typed = { ...proposed, ...changed }
  // A draft keeps the units that it was worded for, even if the page shows others when it is opened again.
  const type = (change: Partial<Typed>) =>
    setChanged((last) => ({ by: typed.by, units: typed.units, ...last, ...change }))
  const draft = draftOf(typed, now)
  const asked = {
    ...draft,
    text: '',
    owner: '',
    deadline: '',
    aims: typed.figures.map((figure) => ({ figure, target: 0 })),
  }
  const isAsked = asked.aims.length > 0 || asked.by !== undefined
  const preview = useFigures(['preview', asked], () => api.previewDirective(asked), isAsked).data
  const issue = useMutation({
    mutationFn: () => once(draft, (key) => api.issueDirective(draft, key)),
    onSuccess: ({ collection, id }) => {
      kept.saved()
      void client.invalidateQueries({ queryKey: ['kpis'] })
      navigate(paths.record(collection, id))
    },
  })
  const submit = () => {
    setTried(true)
    const filled =
      [draft.text, draft.owner, draft.issued, draft.deadline].every(Boolean) &&
      draft.aims.every(({ target }) => !Number.isNaN(target))
    if (filled) issue.mutate()
  }
  const needs = (given: unknown, what: 'text' | 'day' | 'number') => tried && !given && t(`directives.needs.${what}`)
  const figures = (lists?.ChiSo?.items ?? []).map((item) => ({ value: item.code, label: label(item.label) }))
  const baseline = (id: string) => {
    const i = preview?.figures.findIndex((figure) => figure.id === id) ?? -1
    const [figure, value] = [preview?.figures[i], preview?.baselines[i]]
    return (
      preview &&
      figure &&
      value &&
      t('directives.baseline', { period: showPeriod(preview.before), value: amount(value, figure.unit) })
    )
  }
  const picking = { searchable: true, selectFirstOptionOnChange: true, hidePickedOptions: true, openOnFocus: false }
  return (
    <FormDialog
      size={740}
      title={t('directives.issue')}
      onClose={close}
      mutation={issue}
      draft={kept}
      submitLabel={t('directives.send')}
      onSubmit={submit}
    >
      <Textarea
        data-autofocus
        label={t('directives.text')}
        maxLength={2000}
        value={typed.text}
        error={needs(draft.text, 'text')}
        onChange={(event) => type({ text: event.currentTarget.value })}
      />
      <FieldGrid>
        <Autocomplete
          label={t('directives.owner')}
          maxLength={200}
          openOnFocus={false}
          data={[
            ...new Set(
              lists?.CanBo?.items
                .filter((item) => item.ended !== true && item.no_work !== true)
                .map((item) => item.label.vi),
            ),
          ]}
          value={typed.owner}
          error={needs(draft.owner, 'text')}
          onChange={(owner) => type({ owner })}
        />
        <DateField
          label={t('directives.deadline')}
          typed={typed.deadline}
          error={needs(draft.deadline, 'day')}
          onType={(deadline) => type({ deadline })}
        />
        <DateField
          label={t('directives.issued')}
          typed={typed.issued}
          error={needs(draft.issued, 'day')}
          onType={(issued) => type({ issued })}
        />
      </FieldGrid>
      <MultiSelect
        {...picking}
        label={t('directives.figures')}
        maxValues={5}
        data={figures}
        value={typed.figures}
        placeholder={typed.figures.length === 0 ? t('directives.noFigure') : undefined}
        onChange={(chosen) => type({ figures: chosen })}
      />
      {province ? (
        <CommunePicker value={typed.units} onChange={(units) => type({ units })} />
      ) : (
        <NativeSelect
          label={t('directives.goesTo')}
          data={[
            { value: '', label: t('directives.wholeOffice') },
            ...dimensions.map((value) => ({ value, label: t(`figures.by.${value}`) })),
          ]}
          value={typed.by}
          onChange={(event) => type({ by: event.currentTarget.value, units: [] })}
        />
      )}
      {draft.by && (
        <MultiSelect
          {...picking}
          label={t(`figures.by.${draft.by}`)}
          data={preview?.units.map((unit) => ({ value: unit.key, label: label(unit.label) })) ?? []}
          value={typed.units}
          onChange={(units) => type({ units })}
        />
      )}
      {draft.aims.map(({ figure, target }) => (
        <TextInput
          key={figure}
          inputMode="decimal"
          label={t('directives.targetOf', { figure: figures.find(({ value }) => value === figure)?.label ?? figure })}
          description={baseline(figure)}
          rightSection={preview?.figures.find(({ id }) => id === figure)?.unit === 'percent' && '%'}
          value={typed.targets[figure] ?? ''}
          error={needs(!Number.isNaN(target), 'number')}
          onChange={(event) => type({ targets: { ...typed.targets, [figure]: event.currentTarget.value } })}
        />
      ))}
    </FormDialog>
  )
}
