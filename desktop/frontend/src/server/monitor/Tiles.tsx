// The province as tiles: one an office, coloured by its state or by a figure.
import { NativeSelect } from '@mantine/core'
import { memo } from 'react'
import type { Office } from '../../base/api/types'
import { dayMs } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { TileMap, type LegendEntry } from '../../feature/network/TileMap'
import { unprotectedMachines } from '../../machine/keys/protection/offices'
import { cellContent } from '../../base/ui/columns'
import { Card } from '../../base/ui/Page'
import { useAtCentre } from '../../feature/network/level'
import { show } from './address'
import { figureColumns, mainColumns } from './columns'
import css from './offices.module.css'
import type { Row } from './rows'
import { heapOf, type Heap } from './words'
import { watchPaths } from './paths'
import { overviewTexts } from '../../office/overview/texts'
import { watchTexts } from './texts'

const colourings = ['state', 'unsent', 'full', 'backup', 'protection', 'last', 'conflicts', 'region'] as const

const heaps: Heap[] = ['bad', 'wait', 'well', 'quiet']

/** How much of a figure an office has, from 0 to 1; null: unknown. */
const shares: Record<string, (office: Office, most: number, now: number) => number | null> = {
  unsent: ({ unsent }, most) => unsent / Math.max(1, most),
  conflicts: ({ conflicts }, most) => conflicts / Math.max(1, most),
  region: ({ site }) => (site.region === 0 ? null : site.region / 3),
  protection: (office) => (office.machines === 0 ? null : 1 - unprotectedMachines(office) / office.machines),
  full: ({ full }) => full / 100,
  backup: ({ backup_ms }, _, now) => (backup_ms === null ? null : (now - backup_ms) / (60 * dayMs)),
  last: ({ connected, last_ms }, _, now) => (connected ? 0 : last_ms === null ? null : (now - last_ms) / (7 * dayMs)),
}

/** It isn't drawn again while a search is typed. */
export const Tiles = memo(function Tiles({ rows, now, by }: { rows: Row[]; now: number; by: string }) {
  const { t } = useWords(overviewTexts, watchTexts)
  const atCentre = useAtCentre()
  const share = shares[by]
  const most = Math.max(0, ...rows.map(({ office }) => office?.[by === 'conflicts' ? by : 'unsent'] ?? 0))
  const column = share && [...mainColumns(now, t), ...figureColumns(t)].find(({ id }) => id === by)
  const units = rows.flatMap((row) => {
    const { code, name, office, reason } = row
    if (office === undefined) return []
    const shown = column && cellContent(column, row, 0)
    const state = reason.tab === 'support' ? 'wait' : heapOf(office)
    return {
      code,
      to: watchPaths.office(code),
      text: `${name}: ${typeof shown === 'string' || typeof shown === 'number' ? shown : reason.text}`,
      look: share === undefined ? state : (share(office, most, now) ?? ('quiet' as const)),
    }
  })
  const legend: LegendEntry[] =
    share === undefined
      ? heaps.map((heap) => ({ look: heap, text: t(`offices.heap.${heap}`) }))
      : [
          { look: 0, text: t('offices.scale.low') },
          { look: 1, text: t('offices.scale.high') },
          { look: 'quiet', text: t('figures.unknown') },
        ]
  const choice = !atCentre && (
    <NativeSelect
      variant="unstyled"
      aria-label={t('offices.by')}
      value={by}
      onChange={(event) => show({ by: event.currentTarget.value })}
      data={colourings.map((id) => ({ value: id, label: t(`offices.column.${id}`) }))}
    />
  )
  return (
    <Card flush className={css.map} title={t('offices.whole')} aside={choice}>
      <TileMap units={units} legend={legend} />
    </Card>
  )
})
