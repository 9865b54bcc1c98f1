// The one file that loads the graph library, and is itself loaded late.
import { useElementSize, useMergedRef } from '@mantine/hooks'
import { useEffect, useRef } from 'react'
import UPlot from 'uplot'
import 'uplot/dist/uPlot.min.css'
import css from './kpi.module.css'

type Mark = { at: number; label: string }

export type Line = {
  values: (number | null)[]
  target: number | null
  axes?: { labels: string[]; locale: string }
  /** A vertical line. `at` counts in points from the first, and may lie between two. */
  mark?: Mark
  /** A range of values to shade. */
  band?: { low: number; high: number }
}

// A canvas keeps its colours in print, so these stand out from both white and dark grounds.
const ink = '#3f7fbd'
const grey = '#76838f'

/** What the vertical axis and the padding take of a large graph's width. */
const marginsPx = 86

/** The label stands above the graph, on the side of the mark that has more room. */
function drawMark(plot: UPlot, { at, label }: Mark) {
  const { ctx, bbox } = plot
  const x = plot.valToPos(at, 'x', true)
  const labelLeft = x > bbox.left + bbox.width / 2
  ctx.save()
  ctx.fillStyle = grey
  ctx.fillRect(x, 0, 2 * UPlot.pxRatio, bbox.top + bbox.height)
  ctx.font = `${12 * UPlot.pxRatio}px "Be Vietnam Pro"`
  ctx.textAlign = labelLeft ? 'right' : 'left'
  ctx.textBaseline = 'top'
  ctx.fillText(label, x + (labelLeft ? -6 : 8) * UPlot.pxRatio, 2 * UPlot.pxRatio)
  ctx.restore()
}

/** The figure is a solid line with points and its target a dashed one, so colour tells nothing. */
function draw(into: HTMLElement, width: number, height: number, { values, target, axes, mark, band }: Line) {
  const axis = {
    show: axes !== undefined,
    stroke: grey,
    font: '12px "Be Vietnam Pro"',
    ticks: { show: false },
    grid: { stroke: `${grey}33`, width: 1 },
  }
  const xs = values.map((_, i) => i)
  // Where the labels would overlap, only some are written, always with the latest.
  const labels = axes?.labels ?? []
  const labelPx = 7 * Math.max(0, ...labels.map((label) => label.length)) + 8
  const every = Math.max(1, Math.ceil((labelPx * (xs.length - 1)) / Math.max(1, width - marginsPx)))
  const written = labels.map((label, i) => ((labels.length - 1 - i) % every === 0 ? label : ''))
  const limits = band ? [band.high, band.low] : []
  const options: UPlot.Options = {
    width,
    height,
    padding: axes ? [mark ? 24 : 10, 36, 0, 0] : [5, 5, 5, 5],
    hooks: { drawAxes: mark ? [(plot) => drawMark(plot, mark)] : [] },
    legend: { show: false },
    cursor: { show: false },
    scales: { x: { time: false } },
    axes: [
      { ...axis, size: 28, splits: xs, values: () => written },
      {
        ...axis,
        values: (_, marks) =>
          marks.map((n) => n.toLocaleString(axes?.locale, { notation: n >= 1e5 ? 'compact' : 'standard' })),
      },
    ],
    series: [
      {},
      { stroke: grey, dash: [4, 4], points: { show: false } },
      { stroke: ink, width: 2, points: { show: true, size: axes ? 7 : 4, fill: ink } },
      ...limits.map(() => ({ stroke: `${ink}55`, points: { show: false } })),
    ],
    bands: band ? [{ series: [3, 4], fill: `${ink}22` }] : [],
  }
  return new UPlot(options, [xs, xs.map(() => target), values, ...limits.map((limit) => xs.map(() => limit))], into)
}

export default function Plot(line: Line) {
  const ref = useRef<HTMLSpanElement>(null)
  const { ref: measured, width, height } = useElementSize<HTMLSpanElement>()
  const drawn = JSON.stringify(line) // equal data aren't drawn again
  useEffect(() => {
    if (ref.current === null || width === 0) return
    const plot = draw(ref.current, width, height, JSON.parse(drawn) as Line)
    return () => plot.destroy()
  }, [width, height, drawn])
  return <span ref={useMergedRef(ref, measured)} className={css.plot} />
}
