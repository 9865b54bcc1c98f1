// Which of a province's communes the figures are complete for, each judged by its own rhythm of contact.
import { Popover } from '@mantine/core'
import { useState } from 'react'
import { showMoment } from '../../base/format/time'
import { useWords, type Translate } from '../../base/i18n'
import { Dialog } from '../../base/ui/Dialog'
import { Table, type Column } from '../../base/ui/Table'
import css from './kpi.module.css'
import { useFigureWords } from './words'
import type { About, Amount, Gap } from './calls'
import { watchPaths } from '../../server/watch/paths'
import { watchTexts } from '../../server/watch/texts'
import { overviewTexts } from './texts'

export function gapText({ reason, last_ms: last, unsent }: Gap, t: Translate<typeof overviewTexts>): string {
  return [
    t(`figures.coverage.reason.${reason}`),
    last !== null && t('figures.coverage.lastAt', { at: showMoment(last) }),
    unsent > 0 && t('figures.reach.unsent', { n: unsent }),
  ]
    .filter(Boolean)
    .join('; ')
}

type Bounded = { figure: About; amount: Amount }

/** Where the true values lie, for the figures that missing saves may change. */
function Bounds({ of }: { of: Bounded[] }) {
  const { label, bounds } = useFigureWords()
  return of
    .filter(({ figure, amount }) => bounds(amount, figure.unit) !== '')
    .map(({ figure, amount }) => <p key={figure.id}>{`${label(figure.label)}: ${bounds(amount, figure.unit)}`}</p>)
}

/** The mark on an incomplete commune's row. The reason and the bounds are behind it. */
export function GapMark({ gap, values }: { gap: Gap | undefined; values: Bounded[] }) {
  const { t } = useWords(overviewTexts)
  if (gap === undefined) return null
  return (
    <Popover width={300} shadow="md" withArrow>
      <Popover.Target>
        <button
          type="button"
          className={css.markButton}
          title={gapText(gap, t)}
          aria-label={`${gap.name}: ${t('figures.coverage.incomplete')}`}
        >
          <i className={css.mark} />
        </button>
      </Popover.Target>
      <Popover.Dropdown className={css.stack}>
        <b>{gapText(gap, t)}</b>
        <Bounds of={values} />
        <p>{t('figures.reach.since')}</p>
      </Popover.Dropdown>
    </Popover>
  )
}

/** Opens the list of the communes whose data are incomplete. */
export function GapsButton({ gaps }: { gaps: Gap[] }) {
  const { t } = useWords(overviewTexts, watchTexts)
  const [opened, setOpened] = useState(false)
  const columns: Column<Gap>[] = [
    { id: 'name', header: t('figures.commune'), value: ({ name }) => name, sortable: 'asc' },
    { id: 'reason', header: t('offices.column.reason'), value: ({ reason }) => t(`figures.coverage.reason.${reason}`) },
    { id: 'last', header: t('offices.column.last'), kind: 'moment', value: (gap) => gap.last_ms, sortable: 'asc' },
    {
      id: 'unsent',
      header: t('offices.column.unsent'),
      kind: 'number',
      value: ({ reason, unsent }) => (reason === 'never' && unsent === 0 ? t('figures.unknown') : unsent),
      sortValue: ({ unsent }) => unsent,
      sortable: 'desc',
    },
  ]
  const title = t('figures.coverage.title')
  return (
    <>
      <button type="button" className={css.link} onClick={() => setOpened(true)}>
        {t('figures.coverage.show', { n: gaps.length })}
      </button>
      <Dialog size={860} opened={opened} onClose={() => setOpened(false)} title={title}>
        <p>{t('figures.coverage.how')}</p>
        <Table
          label={title}
          columns={columns}
          rows={gaps}
          rowKey={({ code }) => code}
          href={({ code }) => watchPaths.office(code)}
          exportable
        />
      </Dialog>
    </>
  )
}
