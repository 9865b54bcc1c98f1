import { Button, NativeSelect, Popover } from '@mantine/core'
import { useState } from 'react'
import { officeDay, readDay, showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { useNow } from '../../base/api/useNow'
import { DateField } from '../../base/ui/DateField'
import { Icon } from '../../base/ui/icons'
import css from './kpi.module.css'
import { around, beside, lengthOf, lengths, periodText, showPeriod } from './periods'
import type { Ask } from './queries'
import type { Period } from './calls'
import { overviewTexts } from './texts'

type Props = { period: Period; asOfMs: number; ask: Ask }

/** Names the page's period, and opens the picker. `recent` says that nobody has chosen one. */
export function PeriodButton({ recent, ...picker }: Props & { recent: boolean }) {
  const { t } = useWords(overviewTexts)
  const [opened, setOpened] = useState(false)
  const [length, period] = [lengthOf(picker.period), showPeriod(picker.period)]
  const name = length === 'month' ? t('figures.month', { period }) : recent ? t('figures.recent') : period
  return (
    <Popover opened={opened} onChange={setOpened} position="bottom-end" shadow="md" trapFocus returnFocus>
      <Popover.Target>
        <Button
          variant="default"
          title={period}
          rightSection={<Icon name="down" size={12} />}
          data-period
          onClick={() => setOpened(!opened)}
        >
          {name}
        </Button>
      </Popover.Target>
      <Popover.Dropdown className={css.line} maw="96vw">
        <PeriodPicker {...picker} />
      </Popover.Dropdown>
    </Popover>
  )
}

export function PeriodPicker({ period, asOfMs, ask }: Props) {
  const { t } = useWords(overviewTexts)
  const now = useNow() ?? asOfMs
  const [typed, setTyped] = useState<Period | null>(null)
  const length = typed === null ? lengthOf(period) : undefined
  const ends = typed ?? { from: showDate(period.from), to: showDate(period.to) }
  const go = (to: Period) => {
    setTyped(null)
    ask({ period: periodText(to) })
  }
  const choose = (value: string) => {
    const chosen = lengths.find((known) => known === value)
    // The new period holds the last day of the one on show, or today if that one hasn't ended.
    const today = officeDay(asOfMs)
    if (chosen === undefined) setTyped(ends)
    else go(around(period.to < today ? period.to : today, chosen))
  }
  const type = (next: Period) => {
    setTyped(next)
    const range = read(next, now)
    if (range !== null) ask({ period: periodText(range) })
  }
  return (
    <>
      <Button variant="default" aria-label={t('figures.earlier')} onClick={() => go(beside(period, -1))}>
        ‹
      </Button>
      <NativeSelect
        aria-label={t('figures.period')}
        data={[...lengths, 'range' as const].map((value) => ({ value, label: t(`figures.length.${value}`) }))}
        value={length ?? 'range'}
        onChange={(event) => choose(event.currentTarget.value)}
      />
      {length === undefined &&
        (['from', 'to'] as const).map((end) => (
          <DateField
            key={end}
            w={135}
            aria-label={t(`figures.${end}`)}
            typed={ends[end]}
            error={read(ends, now) === null}
            onType={(text) => type({ ...ends, [end]: text })}
          />
        ))}
      <Button variant="default" aria-label={t('figures.later')} onClick={() => go(beside(period, 1))}>
        ›
      </Button>
    </>
  )
}

function read(typed: Period, now: number): Period | null {
  const [from, to] = [readDay(typed.from, now), readDay(typed.to, now)]
  return from !== null && to !== null && from <= to ? { from, to } : null
}
