import { fireEvent, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { TileMap } from './TileMap'
import { arrows, neighbour, place } from './tiles'

const tile = (code: string, column: number, row: number, successor = code) => ({
  code,
  name: code,
  column,
  row,
  successor,
})
const unit = (code: string) => ({ code, text: code, to: `/offices/${code}`, look: 'well' as const })

it('gives a merged commune the tiles of its parts, and leaves no unit out', () => {
  const placed = place([tile('a', 0, 0, 'ab'), tile('b', 1, 0, 'ab'), tile('c', 0, 1)], [unit('ab'), unit('new')])
  expect(placed.map((one) => `${one.unit?.code} ${one.row}`)).toEqual(['ab 0', 'ab 0', 'undefined 1', 'new 3'])
})

it('reaches every one of scattered tiles by arrows, from any other', () => {
  const tiles = Array.from({ length: 30 }, (_, i) => ({ column: (i * i) % 19, row: (i * 7) % 23 }))
  for (const start of tiles) {
    const reached = new Set([start])
    for (const from of reached)
      for (const towards of Object.values(arrows)) reached.add(neighbour(tiles, from, towards) ?? from)
    expect(reached.size).toBe(tiles.length)
  }
})

it('is one stop of the Tab key, and moves past absent communes to an island', async () => {
  const tiles = [tile('a', 0, 0), tile('absent', 1, 0), tile('b', 2, 0), { ...tile('b', 5, 3), island: 'Hoàng Sa' }]
  const api = fakeApi({ unitTiles: () => Promise.resolve(tiles) })
  await draw(<TileMap units={[unit('a'), unit('b')]} legend={[]} />, { api })
  fireEvent.keyDown(await screen.findByRole('link', { name: 'a' }), { key: 'ArrowRight' })
  const next = screen.getByRole('link', { name: 'b' })
  expect(document.activeElement).toBe(next)
  fireEvent.keyDown(next, { key: 'ArrowDown' })
  expect(screen.getByText('Hoàng Sa, b')).toBeDefined()
  expect(screen.getAllByRole('link').map((link) => link.tabIndex)).toEqual([-1, -1, 0])
})
