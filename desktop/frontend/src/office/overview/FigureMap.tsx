// One figure on the tiles of the communes.
import { dotted } from '../../base/format/text'
import { TileMap, type LegendEntry, type Look } from '../../feature/network/TileMap'
import { useCommunes, type Compared } from './Communes'
import { withQuery } from './queries'
import { apartText, rankedValue } from './rank'
import { Panel } from './Sheet'
import { meets, useFigureWords } from './words'
import type { CommuneFigures } from './calls'
import { overviewPaths } from './paths'

export function FigureMap(compared: Compared) {
  const { t, amount, number } = useFigureWords()
  const { card } = compared
  const { communes, index, question } = useCommunes(compared)
  if (communes === undefined || communes.length === 0) return null
  const { target, unit } = card
  const rated = communes.some(({ standings }) => standings[index]?.band !== undefined)
  const isMet = (value: number) => target !== null && meets(value, target, card)
  const values = communes.flatMap((commune) => rankedValue(commune, index) ?? []).filter((value) => !isMet(value))
  const [least, most] = [Math.min(...values), Math.max(...values)]
  const size = (value: number) => (most === least ? 0.5 : (value - least) / (most - least))
  // Without bands, dots tell one overdue dossier from fifty, although both miss the target.
  const lookOf = (commune: CommuneFigures): Look => {
    const value = rankedValue(commune, index)
    const band = commune.standings[index]?.band
    if (value === null) return 'quiet'
    if (band !== undefined) return ({ good: 'well', fair: 'wait', poor: 'bad' } as const)[band]
    return isMet(value) ? 'well' : size(value)
  }
  const units = communes.map((commune) => {
    const value = commune.values[index]
    const { band, own_target: own } = commune.standings[index] ?? {}
    return {
      code: commune.code,
      to: withQuery(overviewPaths.figure(card.id), { ...question, commune: commune.code }),
      look: lookOf(commune),
      text: dotted(
        commune.name,
        value && amount(value, unit, target),
        own === undefined ? band && t(`figures.band.${band}`) : t('figures.tiles.own', { value: number(own, unit) }),
        apartText(commune, index, t),
      ),
    }
  })
  const scale = rated || values.length === 0 ? [] : [...new Set([least, most])]
  const legend: LegendEntry[] = [
    {
      look: 'well',
      text: target === null ? t('figures.band.good') : t('figures.tiles.met', { value: number(target, unit) }),
    },
    { look: 'wait', text: t('figures.band.fair') },
    { look: 'bad', text: t('figures.band.poor') },
    ...scale.map((value) => ({ look: size(value), text: number(value, unit) })),
    { look: 'quiet', text: t('figures.tiles.apart') },
  ]
  return (
    <Panel title={t('figures.tiles.title')}>
      <TileMap units={units} legend={legend} />
    </Panel>
  )
}
