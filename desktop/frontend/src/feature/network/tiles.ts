// Puts units on the node's grid of tiles, and finds the tile to which an arrow key leads.
import type { UnitTile } from './calls'

type Cell = { column: number; row: number }
export type Placed<Unit> = Cell & { name: string; island?: string; unit: Unit | undefined }

const minSpareColumns = 12

/** A merged commune fills the tiles of its parts. Units without a known position stand in rows below the others. */
export function place<Unit extends { code: string }>(tiles: UnitTile[], units: Unit[]): Placed<Unit>[] {
  const byCode = new Map(units.map((unit) => [unit.code, unit]))
  const placed = tiles
    .map((tile) => ({ ...tile, unit: byCode.get(tile.code) ?? byCode.get(tile.successor) }))
    .sort((a, b) => a.row - b.row || a.column - b.column)
  const width = Math.max(minSpareColumns, ...tiles.map(({ column }) => column + 1))
  const below = Math.max(0, ...tiles.map(({ row }) => row + 2))
  const spare = units
    .filter((unit) => !placed.some((tile) => tile.unit === unit))
    .map((unit, i) => ({ unit, name: unit.code, column: i % width, row: below + Math.floor(i / width) }))
  return [...placed, ...spare]
}

export const arrows: Record<string, Cell> = {
  ArrowLeft: { column: -1, row: 0 },
  ArrowRight: { column: 1, row: 0 },
  ArrowUp: { column: 0, row: -1 },
  ArrowDown: { column: 0, row: 1 },
}

/** The nearest row wins, and then the nearest column. No row is skipped, so arrows reach every tile, also an island. */
export function neighbour<Tile extends Cell>(tiles: Tile[], from: Cell, towards: Cell): Tile | undefined {
  const gap = (tile: Cell, axis: keyof Cell) => Math.abs(tile[axis] - from[axis])
  return tiles
    .filter(({ column, row }) => (column - from.column) * towards.column + (row - from.row) * towards.row > 0)
    .sort((a, b) => gap(a, 'row') - gap(b, 'row') || gap(a, 'column') - gap(b, 'column'))[0]
}
