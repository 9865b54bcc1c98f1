// The maximum points of the general criteria. They are stored as one text, with a space between the numbers.
import { Input, TextInput } from '@mantine/core'
import type { CodeList, Field } from '../../base/api/types'
import { showDecimal } from '../../base/format/number'
import { useWords } from '../../base/i18n'
import { inputId } from '../../feature/fields/FieldInput'
import type { FormState } from '../../feature/record/useRecordForm'
import css from './setting.module.css'
import { rulesTexts } from './texts'
import { sumOfPoints } from './useValueWords'

export function CriteriaInput({ field, criteria, form }: { field: Field; criteria: CodeList; form: FormState }) {
  const { t, label, language } = useWords(rulesTexts)
  const points = form.typed(field.name).split(' ')
  const type = (at: number, typed: string) => {
    const own = typed.replace(/\s/g, '').replace(',', '.')
    form.type(field.name, criteria.items.map((_, i) => (i === at ? own : (points[i] ?? ''))).join(' '))
  }
  const total = sumOfPoints(form.typed(field.name))
  const shares = { general: showDecimal(total, language), rest: showDecimal((1000 - 10 * total) / 10, language) }
  return (
    <Input.Wrapper
      role="group"
      aria-label={label(field.label)}
      labelElement="div"
      label={label(field.label)}
      description={Number.isNaN(total) ? field.hint && label(field.hint) : t('inForce.criteriaTotal', shares)}
      error={form.errors[field.name]}
    >
      <div className={css.criteria}>
        {criteria.items.map((item, at) => (
          <TextInput
            key={item.code}
            id={inputId(at === 0 ? field.name : `${field.name}-${at}`)}
            label={label(item.label)}
            inputMode="decimal"
            value={(points[at] ?? '').replace('.', language === 'vi' ? ',' : '.')}
            onChange={(event) => type(at, event.currentTarget.value)}
          />
        ))}
      </div>
    </Input.Wrapper>
  )
}
