// The province as tiles: one an office, coloured by its state or by a figure.
import type { CSSProperties } from 'react'
import type { Office } from '../../base/api/types'
import { Link, paths } from '../../base/ui/router'
import { dayMs } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { unprotectedMachines } from '../../machine/protection/offices'
import { cellContent } from '../../base/ui/columns'
import { officeColumns, reasonText } from './columns'
import css from './offices.module.css'
import { heapOf, type Heap } from './words'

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

const styled = (share: number) =>
  ({ '--share': `${Math.round(Math.min(1, Math.max(0, share)) * 100)}%` }) as CSSProperties

type Props = { offices: Office[]; now: number; by: string }

export function Tiles({ offices, now, by }: Props) {
  const { t } = useWords()
  const share = shares[by]
  const most = Math.max(0, ...offices.map(({ unsent, conflicts }) => (by === 'conflicts' ? conflicts : unsent)))
  const column = officeColumns(now, t).find(({ id }) => id === by)
  return (
    <>
      <ul className={css.tiles}>
        {offices.map((office) => {
          const part = share?.(office, most, now)
          const shown = column && cellContent(column, office, 0)
          const isPlain = typeof shown === 'string' || typeof shown === 'number'
          const says = `${office.name}: ${isPlain ? shown : reasonText(office, now, t)}`
          return (
            <li key={office.code}>
              <Link
                to={paths.office(office.code)}
                title={says}
                aria-label={says}
                data-heap={share === undefined ? heapOf(office) : part === null ? 'quiet' : 'scale'}
                style={typeof part === 'number' ? styled(part) : undefined}
              />
            </li>
          )
        })}
      </ul>
      <p className={css.key}>
        {share === undefined
          ? heaps
              .filter((heap) => offices.some((office) => heapOf(office) === heap))
              .map((heap) => (
                <span key={heap}>
                  <i data-heap={heap} />
                  {t(`offices.heap.${heap}`)}
                </span>
              ))
          : (['low', 'high'] as const).map((end) => (
              <span key={end}>
                <i data-heap="scale" style={styled(end === 'low' ? 0 : 1)} />
                {t(`offices.scale.${end}`)}
              </span>
            ))}
      </p>
    </>
  )
}
