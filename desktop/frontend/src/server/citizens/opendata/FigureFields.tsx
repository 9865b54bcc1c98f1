// The choice of figures, months and threshold, which a province and an office make alike.
import { Checkbox, NativeSelect } from '@mantine/core'
import type { ReactNode } from 'react'
import { showMonth } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { FieldGrid } from '../../../base/ui/Form'
import css from './opendata.module.css'
import type { FigureChoice, FigureOffer } from './calls'
import { openDataTexts } from './texts'

/** The latest months that are over, with the lowest threshold and no figure. */
export const emptyChoice = ({ months, thresholds }: FigureOffer, monthCount: number): FigureChoice => ({
  figures: [],
  from: months[monthCount - 1] ?? '',
  to: months[0] ?? '',
  threshold: thresholds[0] ?? 0,
})

type Props = {
  offer: FigureOffer
  choice: FigureChoice
  onChange: (change: Partial<FigureChoice>) => void
  /** Says so if no figure is chosen. */
  checked: boolean
  /** Further fields, beside the months. */
  children?: ReactNode
}

export function FigureFields({ offer, choice, onChange, checked, children }: Props) {
  const { t, label } = useWords(openDataTexts)
  const months = offer.months.map((value) => ({ value, label: showMonth(value) }))
  const names = offer.restricted.map(label).join(', ')
  const example = { low: 4 * choice.threshold, high: 5 * choice.threshold - 1 }
  // This rate's usual name reads like that of the count beside it.
  const nameOf = ({ id, label: name }: FigureOffer['figures'][number]) =>
    id.endsWith('.on_time') ? t('openData.rate', { of: label(name).toLowerCase() }) : label(name)
  return (
    <>
      <Checkbox.Group
        label={t('openData.figures')}
        description={names !== '' && t('openData.restricted', { names })}
        error={checked && choice.figures.length === 0 && t('openData.chooseFigure')}
        value={choice.figures}
        onChange={(figures) => onChange({ figures })}
      >
        <div className={css.choices}>
          {offer.figures.map((figure) => (
            <Checkbox key={figure.id} value={figure.id} label={nameOf(figure)} title={label(figure.definition)} />
          ))}
        </div>
      </Checkbox.Group>
      <FieldGrid>
        {(['from', 'to'] as const).map((end) => (
          <NativeSelect
            key={end}
            label={t(`openData.${end}`)}
            data={months}
            value={choice[end]}
            onChange={(event) => onChange({ [end]: event.currentTarget.value })}
          />
        ))}
        <NativeSelect
          label={t('openData.threshold')}
          description={t('openData.thresholdHint', example)}
          inputWrapperOrder={['label', 'input', 'description']}
          data={offer.thresholds.map(String)}
          value={String(choice.threshold)}
          onChange={(event) => onChange({ threshold: Number(event.currentTarget.value) })}
        />
        {children}
      </FieldGrid>
    </>
  )
}
