// The province as tiles: one an office, coloured by its state or by a figure.
import type { Office } from '../../base/api/types'
import { dayMs } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { TileMap, type LegendEntry } from '../../feature/network/TileMap'
import { unprotectedMachines } from '../../machine/protection/offices'
import { cellContent } from '../../base/ui/columns'
import { officeColumns, reasonText } from './columns'
import { heapOf, type Heap } from './words'
import { watchPaths } from './paths'
import { overviewTexts } from '../../office/overview/texts'
import { watchTexts } from './texts'

export const colourings = ['state', 'unsent', 'full', 'backup', 'protection', 'last', 'conflicts', 'region'] as const

const heaps: Heap[] = ['well', 'wait', 'bad', 'quiet']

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

type Props = { offices: Office[]; now: number; by: string }

export function Tiles({ offices, now, by }: Props) {
  const { t } = useWords(overviewTexts, watchTexts)
  const share = shares[by]
  const most = Math.max(0, ...offices.map(({ unsent, conflicts }) => (by === 'conflicts' ? conflicts : unsent)))
  const column = officeColumns(now, t).find(({ id }) => id === by)
  const units = offices.map((office) => {
    const shown = column && cellContent(column, office, 0)
    const isPlain = typeof shown === 'string' || typeof shown === 'number'
    return {
      code: office.code,
      to: watchPaths.office(office.code),
      text: `${office.name}: ${isPlain ? shown : reasonText(office, now, t)}`,
      look: share === undefined ? heapOf(office) : (share(office, most, now) ?? ('quiet' as const)),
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
  return <TileMap units={units} legend={legend} />
}
