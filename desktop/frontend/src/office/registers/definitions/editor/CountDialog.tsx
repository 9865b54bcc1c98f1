// One count: of what, under which conditions, split by what, and with which target.
import { Button, Checkbox, NativeSelect, TextInput } from '@mantine/core'
import { useState } from 'react'
import { useWords } from '../../../../base/i18n'
import { readNumber } from '../../../../base/schema/numbers'
import { FieldGrid, FormDialog } from '../../../../base/ui/Form'
import css from './editor.module.css'
import { byId } from './edits'
import { useDialogDraft } from './useDialogDraft'
import type { Count, CountCondition, DefinedField, Definition, FieldType } from './calls'
import { recordTexts } from '../../../../feature/record/texts'
import { editorTexts } from './texts'

const kinds = ['count', 'sum', 'share'] as const
const maxConditions = 5

const isOneChoice = ({ type }: DefinedField) => type === 'choice' || type === 'status'

function testsOf(field: DefinedField): [CountCondition['is'], ...CountCondition['is'][]] {
  if (field.type === 'bool') return ['yes', 'no']
  return isOneChoice(field) ? ['in', 'filled', 'empty'] : ['filled', 'empty']
}

const conditionOn = (field: DefinedField): CountCondition => ({ field: field.id, is: testsOf(field)[0], choices: [] })

/** A name for a count that hasn't been given one. Registers are in Vietnamese, whatever language the page is in. */
function describe(count: Count, fields: DefinedField[]): string {
  const conditions = (count.where ?? []).map(({ field: id, is, choices = [] }) => {
    const field = byId(fields, id)
    const name = field?.label ?? ''
    const values = choices.map((choice) => byId(field?.choices, choice)?.label).join(' hoặc ')
    const not = name.startsWith('Đã ') ? name.replace('Đã', 'chưa') : `không ${name.replace(/^Có /, '')}`
    return { in: `${name} ${values}`, yes: name, no: not, filled: `có ${name}`, empty: `chưa có ${name}` }[is]
  })
  const summed = byId(fields, count.field)
  const sum = `Tổng ${summed?.label.toLowerCase() ?? ''}${summed?.unit ? ` (${summed.unit})` : ''}`
  const what = { count: 'Số mục', share: 'Tỷ lệ', sum }[count.kind]
  const comma = count.kind === 'sum' && conditions.length > 0 ? ',' : ''
  return `${what}${comma} ${conditions.join(', ').toLowerCase()}`.trim()
}

type Props = { definition: Definition; count: Count; keep: (count: Count) => void; close: () => void }

export function CountDialog({ definition, count: opened, keep, close }: Props) {
  const { t } = useWords(recordTexts, editorTexts)
  const { target: firstTarget, ...first } = opened
  const [edits, set, draft] = useDialogDraft<Count & { typedTarget: string }>(
    definition,
    `count.${opened.id}`,
    opened.label || t('editor.count'),
  )
  const { typedTarget: target = String(firstTarget ?? ''), ...changes } = edits
  const count: Count = { ...first, ...changes }
  const [tried, setTried] = useState(false)
  const countable = definition.fields.filter(({ personal, retired }) => personal !== true && retired !== true)
  const ofTypes = (...types: FieldType[]) => countable.filter(({ type }) => types.includes(type))
  const options = (fields: DefinedField[]) => fields.map(({ id, label }) => ({ value: String(id), label }))
  const numbers = ofTypes('integer', 'decimal', 'money')
  const where = count.where ?? []
  const likeliest = [...ofTypes('bool', 'choice', 'status'), ...countable].find(
    ({ id }) => !where.some(({ field }) => field === id),
  )
  const withCondition = likeliest ? [...where, conditionOn(likeliest)] : where
  const chooseKind = (kind: Count['kind']) =>
    set({
      kind,
      field: kind === 'sum' ? (numbers[0]?.id ?? 0) : 0,
      where: kind === 'share' && where.length === 0 ? withCondition : where,
    })
  // A target is a whole number, and may be grouped as money is.
  const read = target.trim() === '' ? undefined : readNumber({ type: 'money' }, target.replace('%', ''))
  const finish = () => {
    setTried(true)
    if (typeof read === 'string') return
    const label = count.label.trim() || describe(count, definition.fields)
    keep({ ...count, label, ...(read !== undefined && { target: read, better: count.better ?? 'high' }) })
    draft.saved()
    close()
  }
  return (
    <FormDialog
      size="lg"
      title={t('editor.count')}
      onClose={close}
      onSubmit={finish}
      draft={draft}
      submitLabel={t('editor.done')}
    >
      <FieldGrid>
        <NativeSelect
          label={t('editor.countKind')}
          data={kinds.map((kind) => ({
            value: kind,
            label: t(`editor.kind.${kind}`),
            disabled: kind === 'sum' && numbers.length === 0,
          }))}
          value={count.kind}
          onChange={(event) => chooseKind(event.currentTarget.value as Count['kind'])}
        />
        {count.kind === 'sum' && (
          <NativeSelect
            label={t('editor.summed')}
            data={[{ value: '0', label: t('form.choose'), disabled: true }, ...options(numbers)]}
            value={String(byId(numbers, count.field)?.id ?? 0)}
            onChange={(event) => set({ field: Number(event.currentTarget.value) })}
          />
        )}
      </FieldGrid>
      {where.map((condition, i) => (
        <ConditionRow
          key={i}
          fields={countable}
          condition={condition}
          set={(changed) => set({ where: where.flatMap((other, at) => (at === i ? (changed ?? []) : other)) })}
        />
      ))}
      {likeliest && where.length < maxConditions && (
        <div>
          <Button variant="default" onClick={() => set({ where: withCondition })}>
            {t('editor.addCondition')}
          </Button>
        </div>
      )}
      <FieldGrid>
        <NativeSelect
          label={t('editor.splitBy')}
          data={[{ value: '0', label: t('editor.noSplit') }, ...options(ofTypes('choice', 'status', 'bool'))]}
          value={String(count.by ?? 0)}
          onChange={(event) => set({ by: Number(event.currentTarget.value) })}
        />
        <TextInput
          label={t('editor.target')}
          inputMode="numeric"
          value={target}
          error={tried && typeof read === 'string' ? t('form.badInteger') : undefined}
          onChange={(event) => set({ typedTarget: event.currentTarget.value })}
        />
        {read !== undefined && (
          <NativeSelect
            label={t('editor.better')}
            data={(['high', 'low'] as const).map((value) => ({ value, label: t(`editor.meets.${value}`) }))}
            value={count.better ?? 'high'}
            onChange={(event) => set({ better: event.currentTarget.value === 'low' ? 'low' : 'high' })}
          />
        )}
      </FieldGrid>
      <TextInput
        label={t('editor.countName')}
        placeholder={describe(count, definition.fields)}
        value={count.label}
        onChange={(event) => set({ label: event.currentTarget.value })}
      />
      <p className={css.remark}>{t('editor.countHint')}</p>
    </FormDialog>
  )
}

type ConditionProps = {
  fields: DefinedField[]
  condition: CountCondition
  /** Null removes the condition. */
  set: (condition: CountCondition | null) => void
}

function ConditionRow({ fields, condition, set }: ConditionProps) {
  const { t } = useWords(editorTexts)
  const field = byId(fields, condition.field)
  const choose = (id: string) => {
    const chosen = byId(fields, Number(id))
    if (chosen) set(conditionOn(chosen))
  }
  return (
    <div className={css.condition} role="group" aria-label={t('editor.condition')}>
      {t('editor.onlyIf')}
      <NativeSelect
        aria-label={t('editor.conditionField')}
        data={[
          { value: '0', label: t('form.choose'), disabled: true },
          ...fields.map(({ id, label }) => ({ value: String(id), label })),
        ]}
        value={String(field?.id ?? 0)}
        onChange={(event) => choose(event.currentTarget.value)}
      />
      {field && (
        <NativeSelect
          aria-label={t('editor.condition')}
          data={testsOf(field).map((value) => ({ value, label: t(`editor.is.${value}`) }))}
          value={condition.is}
          onChange={(event) => set({ ...condition, is: event.currentTarget.value as CountCondition['is'] })}
        />
      )}
      {condition.is === 'in' &&
        field?.choices?.map(({ id, label }) => {
          const others = (condition.choices ?? []).filter((other) => other !== id && byId(field.choices, other))
          return (
            <Checkbox
              key={id}
              label={label}
              checked={condition.choices?.includes(id) ?? false}
              onChange={(e) => set({ ...condition, choices: e.currentTarget.checked ? [...others, id] : others })}
            />
          )
        })}
      <button type="button" className={css.link} onClick={() => set(null)}>
        {t('editor.remove')}
      </button>
    </div>
  )
}
