// A rule's form: typed, tried on an example, and only then sent.
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { useSendOnce } from '../../base/api/idempotency'
import { asProblem } from '../../base/api/problem'
import { useApi } from '../../base/api/queries'
import type { Collection, Field, Schema, Values } from '../../base/api/types'
import { useKeptDraft } from '../../base/drafts/useKeptDraft'
import { useNotice } from '../../base/ui/notices'
import { useSend } from '../../server/requests/queries'
import { officeDay } from '../../base/format/time'
import { useWords, type Translate } from '../../base/i18n'
import { complaintTexts, placeErrors } from '../../feature/record/complaints'
import { completeDraft, openDraft, readNew, typeIn } from '../../base/schema/draft'
import { standing } from './describe'
import { type Rule, type RuleDraft, type RuleExample, type RuleKind, rulesCalls } from './calls'
import { recordTexts } from '../../feature/record/texts'
import { asksTexts } from '../../server/requests/texts'
import { rulesTexts } from './texts'

export type RuleFormProps = {
  schema: Schema
  collection: Collection
  kind: RuleKind
  old: Rule | null
  /** What a new rule begins with: the values in force, or what it is about. */
  initial?: Values | undefined
  slips: Record<string, string>
  now: number
  close: () => void
}

/** The kind's own fields, a rule's days and basis, and the example's fields: all are typed and read alike. */
function fieldsOf({ collection, kind }: RuleFormProps, t: Translate<typeof rulesTexts>) {
  const own = collection.fields.filter(({ name }) => kind.fields.includes(name))
  const field = (name: string, type: Field['type'], label: string, required = false): Field[] =>
    own.slice(0, 1).map((like) => ({
      ...like,
      name,
      type,
      required,
      label: { vi: label, en: label },
      hint: null,
      list: null,
      max: 300,
    }))
  const days = kind.one_day
    ? field('from', 'date', t('rules.day'), true)
    : [...field('from', 'date', t('rules.from'), true), ...field('until', 'date', t('rules.until'))]
  return {
    rule: [...own, ...days, ...field('basis', 'text', t('rules.basis'), true)],
    example: [
      ...field('received', 'datetime', t('rules.received')),
      ...(kind.id === 'copy_fees' ? field('pages', 'integer', t('rules.pages')) : []),
    ],
  }
}

/** A changed rule begins today, so that what held before stays on record. */
function firstValues({ kind, old, initial, now }: RuleFormProps): Values {
  const today = officeDay(now)
  if (old === null) return { ...initial, from: kind.one_day ? null : today }
  const from = kind.one_day || old.from > today ? old.from : today
  return { ...old.values, from, until: old.until < from ? null : old.until, basis: old.basis }
}

export function useRuleForm(props: RuleFormProps) {
  const { schema, kind, old, slips, now, close } = props
  const { t } = useWords(recordTexts, asksTexts, rulesTexts)
  const api = useApi(rulesCalls)
  const once = useSendOnce()
  const notice = useNotice()
  const fields = fieldsOf(props, t)
  const collection = { ...props.collection, fields: [...fields.rule, ...fields.example] }
  const [opened] = useState(() => ({ ...openDraft(collection, null), ...typeIn(collection, firstValues(props)) }))
  const firstCommunes = old === null || old.everyone ? [] : [...old.applied, ...old.arrived, ...old.queued]
  const [{ draft, communes }, setTyped, kept] = useKeptDraft(
    { draft: opened, communes: firstCommunes },
    {
      name: `rule.${kind.id}.${old?.id ?? 'new'}`,
      title: t(old === null ? 'rules.new' : 'rules.edit'),
    },
  )
  const [where, setWhere] = useState({ commune: '', procedure: '' })
  const [errors, setErrors] = useState<Record<string, string>>({})

  // A rule that is over is only copied: last year's day off stays one.
  const replaces = old !== null && ['holds', 'coming'].includes(standing(kind, old, officeDay(now))) ? old.id : ''
  const reading = readNew(schema, collection, completeDraft(collection, draft, now))
  const { from, until, basis, received, pages, ...values } = reading.values
  const rule: RuleDraft = {
    kind: kind.id,
    values,
    from: String(from),
    basis: String(basis),
    communes,
    replaces,
    ...(typeof until === 'string' ? { until } : {}),
  }
  const example: RuleExample = {
    ...where,
    ...(typeof received === 'string' ? { received } : {}),
    ...(typeof pages === 'number' ? { pages } : {}),
  }

  const trial = useMutation({
    mutationFn: (both: [RuleDraft, RuleExample]) => api.tryRule(...both),
    onError: (error) => setErrors(placeErrors(collection, asProblem(error)).fields),
  })
  const send = useSend(
    async (sent: RuleDraft) => ({ ...sent, ...(await once(sent, (key) => api.sendRule(sent, key))) }),
    ({ waves }) => {
      kept.saved()
      notice(t(waves === true ? 'roadmap.ruleSent' : 'asks.queued'))
      close()
    },
  )
  const complete = Object.keys(reading.complaints).length === 0
  const tried = complete && JSON.stringify(trial.variables) === JSON.stringify([rule, example]) ? trial.data : undefined
  const tryOut = () => {
    setErrors(complaintTexts(reading.complaints, t))
    send.reset()
    if (complete) trial.mutate([rule, example])
  }
  const submit = () => {
    if (tried === undefined) tryOut()
    else if (!send.isPending) send.mutate(rule)
  }
  const inWaves = () => send.mutate({ ...rule, waves: true })
  const type = (name: string, text: string) => {
    setTyped(({ draft: last, ...rest }) => {
      // A slip begins as the one that ships, unless somebody has worked on its text.
      const begins = name === 'Phieu' && ['', ...Object.values(slips)].includes(last['NoiDung'] ?? '')
      return { ...rest, draft: { ...last, [name]: text, ...(begins ? { NoiDung: slips[text] ?? '' } : {}) } }
    })
    setErrors((last) => Object.fromEntries(Object.entries(last).filter(([field]) => field !== name)))
  }
  return {
    fields,
    replaces,
    draft,
    type,
    errors,
    kept,
    communes,
    setCommunes: (chosen: string[]) => setTyped((last) => ({ ...last, communes: chosen })),
    where,
    setWhere,
    tried,
    tryOut,
    submit,
    inWaves,
    sending: send.isPending,
    problem: send.error ?? trial.error,
  }
}
