// A province's communes, or the country's provinces, as tiles that stand where they lie.
import { useQuery } from '@tanstack/react-query'
import { useRef, useState, type CSSProperties, type KeyboardEvent } from 'react'
import { useApi } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { Link } from '../../base/ui/router'
import { arrows, neighbour, place, type Placed } from './tiles'
import css from './tiles.module.css'
import { networkCalls } from './calls'
import { overviewTexts } from '../../office/overview/texts'
import { networkTexts } from './texts'

/** A state, which has a colour and a sign, or an amount from 0 to 1, which is the size of a dot. */
export type Look = 'well' | 'wait' | 'bad' | 'quiet' | number
type Unit = { code: string; text: string; to: string; look: Look }
export type LegendEntry = { look: Look; text: string }

function lookProps(look: Look) {
  if (typeof look === 'string') return { 'data-heap': look }
  return { 'data-heap': 'scale', style: { '--share': Math.min(1, Math.max(0, look)) } as CSSProperties }
}

const textOf = ({ island, name, unit }: Placed<Unit>) => {
  const text = unit?.text ?? name
  return island === undefined || text.includes(island) ? text : `${island}, ${text}`
}

export function TileMap({ units, legend }: { units: Unit[]; legend: LegendEntry[] }) {
  const { t } = useWords(networkTexts, overviewTexts)
  const api = useApi(networkCalls)
  const layout = useQuery({ queryKey: ['tiles', units.map(({ code }) => code)], queryFn: api.unitTiles })
  const list = useRef<HTMLUListElement>(null)
  const [focused, setFocused] = useState(-1)
  const [pointed, setPointed] = useState(-1)
  if (layout.isPending || units.length === 0) return null

  const tiles = place(layout.data ?? [], units)
  const links = tiles.filter(({ unit }) => unit !== undefined)
  const tabStop = links.find((tile) => tile === tiles[focused]) ?? links[0]
  const described = tiles[pointed]
  const move = (event: KeyboardEvent, from: Placed<Unit>) => {
    const towards = arrows[event.key]
    if (towards === undefined || event.altKey || event.metaKey) return
    event.preventDefault()
    list.current?.querySelectorAll('a')[links.indexOf(neighbour(links, from, towards) ?? from)]?.focus()
  }
  const isUsed = ({ look }: LegendEntry) => typeof look === 'number' || units.some((unit) => unit.look === look)
  return (
    <figure className={css.map}>
      <ul
        ref={list}
        aria-label={t('figures.tiles.title')}
        data-islands={tiles.some(({ island }) => island !== undefined)}
        style={{ '--columns': Math.max(...tiles.map(({ column }) => column + 1)) } as CSSProperties}
      >
        {tiles.map((tile, i) => (
          <li
            key={`${tile.row} ${tile.column}`}
            aria-hidden={tile.unit === undefined}
            style={{ gridColumn: tile.column + 1, gridRow: tile.row + 1 }}
          >
            {tile.unit === undefined ? (
              <i title={`${textOf(tile)}: ${t('figures.tiles.absent')}`} />
            ) : (
              <Link
                {...lookProps(tile.unit.look)}
                to={tile.unit.to}
                title={textOf(tile)}
                aria-label={textOf(tile)}
                tabIndex={tile === tabStop ? 0 : -1}
                onKeyDown={(event) => move(event, tile)}
                onMouseEnter={() => setPointed(i)}
                onFocus={() => {
                  setFocused(i)
                  setPointed(i)
                }}
              />
            )}
            {tile.island !== undefined && <small>{tile.island}</small>}
          </li>
        ))}
      </ul>
      <figcaption>
        {legend.filter(isUsed).map(({ look, text }) => (
          <span key={look}>
            <i aria-hidden {...lookProps(look)} /> {text}
          </span>
        ))}
        {links.length < tiles.length && (
          <span>
            <i /> {t('figures.tiles.absent')}
          </span>
        )}
        <p>{described ? <b>{textOf(described)}</b> : t(layout.data ? 'figures.tiles.hint' : 'figures.tiles.failed')}</p>
        <span className="visually-hidden">{t('figures.tiles.keys')}</span>
      </figcaption>
    </figure>
  )
}
