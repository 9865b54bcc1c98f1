// Finds what doesn't fit on a page. The functions that run in the browser can use nothing else of this file.

/** A laptop's screen of 1366 x 768 at 125 %, less the browser's own bars. */
export const laptop = { width: 1093, height: 500 }

/** Runs before the page's scripts, and keeps the requests and short timers that may still change the page. */
export function watchWork() {
  const work = (globalThis.pendingWork = new Set())
  const watched = (promise) => {
    work.add(promise)
    return promise.finally(() => work.delete(promise))
  }
  const { fetch, setTimeout, clearTimeout, Response } = globalThis
  globalThis.fetch = async (...args) => {
    const answer = await watched(fetch(...args))
    // Reads that travel together are answered in a stream. The page itself meets a failure of it.
    if (answer.url.endsWith('/reads'))
      answer
        .clone()
        .text()
        .catch(() => undefined)
    return answer
  }
  for (const name of ['json', 'text', 'blob', 'arrayBuffer']) {
    const read = Response.prototype[name]
    Response.prototype[name] = function () {
      return watched(read.call(this))
    }
  }
  globalThis.setTimeout = (run, ms = 0, ...args) => {
    const timer = setTimeout(() => (work.delete(timer), run(...args)), ms)
    if (ms < 1000) work.add(timer)
    return timer
  }
  globalThis.clearTimeout = (timer) => (work.delete(timer), clearTimeout(timer))
}

/** Runs before the page's scripts, and notes each row that isn't where it was first painted. */
export function watchRows() {
  let tops, address
  const look = () => {
    if (address !== document.location.href) globalThis.forgetRows()
    const main = document.querySelector('main')
    for (const row of main?.querySelectorAll('tbody tr') ?? []) {
      if (!row.checkVisibility({ opacityProperty: true })) continue
      const top = row.getBoundingClientRect().top + main.scrollTop + globalThis.scrollY
      if (!tops.has(row)) tops.set(row, top)
      if (Math.abs(tops.get(row) - top) > 1) globalThis.shiftedRows.add(row)
    }
    globalThis.requestAnimationFrame(look)
  }
  globalThis.forgetRows = () => {
    tops = new WeakMap()
    address = document.location.href
    globalThis.shiftedRows = new Set()
  }
  look()
}

/** Says whether rows have moved since a page with `watchRows` came to its address. */
export const shiftFaults = (page) =>
  page.evaluate(() => {
    const tables = [...globalThis.shiftedRows].map((row) => row.closest('table')?.ariaLabel ?? 'a table')
    return [...new Set(tables)].map((table) => `rows of "${table}" have shifted while loading`)
  })

/** Waits until a page with `watchWork` has had nothing to load or to draw for two frames. */
export const settled = (page) =>
  page.evaluate(async () => {
    const deadline = performance.now() + 120_000
    const isBusy = () =>
      globalThis.pendingWork.size > 0 ||
      document.fonts.status === 'loading' ||
      document.querySelector('[data-reading], [data-unread], [aria-busy="true"]') !== null
    for (let calm = 0; calm < 2; calm = isBusy() ? 0 : calm + 1) {
      if (performance.now() > deadline) throw new Error(`${document.location.pathname} is still loading`)
      await new Promise(globalThis.requestAnimationFrame)
    }
  })

/** Says whether the page or a table scrolls sideways, and which controls and holders are cut off. */
const fitFaults = (page) =>
  page.evaluate(() => {
    const style = (element) => globalThis.getComputedStyle(element)
    const tooWide = (element) => element.scrollWidth > element.clientWidth + 1
    const cutBy = (control, frame) => {
      const [inner, outer] = [control.getBoundingClientRect(), frame.getBoundingClientRect()]
      const { overflowX, overflowY, textOverflow, webkitLineClamp } = style(frame)
      if (textOverflow === 'ellipsis' || webkitLineClamp !== 'none') return false // It shows that there is more.
      return (
        (overflowX !== 'visible' && (inner.left < outer.left - 1 || inner.right > outer.right + 1)) ||
        (['hidden', 'clip'].includes(overflowY) && (inner.top < outer.top - 1 || inner.bottom > outer.bottom + 1))
      )
    }
    const isClipped = (control) => {
      for (let frame = control.parentElement; frame !== document.body; frame = frame.parentElement)
        if (cutBy(control, frame)) return true
      const labels = control.matches('a, button') ? [control, ...control.querySelectorAll('span')] : []
      return labels.some((label) => label.clientWidth > 1 && tooWide(label) && style(label).textOverflow !== 'ellipsis')
    }
    const clipped = [...document.querySelectorAll('a[href], button, input, select, textarea, summary')]
      .filter((control) => control.checkVisibility({ visibilityProperty: true }) && isClipped(control))
      .map((control) => (control.ariaLabel || control.innerText || control.name).slice(0, 40).replaceAll('\n', ' '))
    const scrolls = (table) => {
      for (let frame = table.parentElement; frame !== document.body; frame = frame.parentElement)
        if (['auto', 'scroll'].includes(style(frame).overflowX) && tooWide(frame)) return true
      return false
    }
    const cutHolders = [...document.querySelectorAll('[data-holder]')].filter(
      (holder) => holder.getBoundingClientRect().right > holder.closest('td').getBoundingClientRect().right + 1,
    )
    return [
      ...(cutHolders.length > 0 ? [`${cutHolders.length} holders are cut off`] : []),
      ...[...document.querySelectorAll('table')]
        .filter(scrolls)
        .map(({ ariaLabel }) => `"${ariaLabel}" scrolls sideways`),
      ...([document.documentElement, document.querySelector('main')].some(tooWide) ? ['it scrolls sideways'] : []),
      ...(clipped.length > 0 ? [`${clipped.length} controls are clipped: ${clipped.slice(0, 4).join(' | ')}`] : []),
    ]
  })

/** Says which texts and fields touch a border at their side, and which fields have a border that is hard to see. */
const borderFaults = (page) =>
  page.evaluate(() => {
    const style = (element) => globalThis.getComputedStyle(element)
    const isShown = (element) =>
      element.checkVisibility({ visibilityProperty: true }) && !element.closest('[data-sheet], .visually-hidden, svg')
    const shown = (selector) => [...document.querySelectorAll(selector)].filter(isShown)
    const pen = new globalThis.OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true })
    /** Paints the colours over each other, and returns the relative luminance that WCAG defines. */
    const luminance = (colours) => {
      for (const colour of ['white', ...colours]) {
        pen.fillStyle = colour
        pen.fillRect(0, 0, 1, 1)
      }
      const [red, green, blue] = [...pen.getImageData(0, 0, 1, 1).data]
        .map((byte) => byte / 255)
        .map((part) => (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4))
      return 0.2126 * red + 0.7152 * green + 0.0722 * blue
    }
    const around = (element) => (element === null ? [] : [...around(element.parentElement), element])
    const hasBorder = (box, side) =>
      style(box)[`border${side}Width`] !== '0px' && style(box)[`border${side}Color`] !== 'rgba(0, 0, 0, 0)'
    const touches = ({ left, right, width }, holder, least) => {
      const boxes = around(holder).toReversed()
      for (const box of width > 1 ? boxes : []) {
        const outer = box.getBoundingClientRect()
        const isEdge = box.matches('main, [role="dialog"]')
        if ((isEdge || hasBorder(box, 'Left')) && Math.abs(left - outer.left) < least) return true
        if ((isEdge || hasBorder(box, 'Right')) && Math.abs(outer.right - right) < least) return true
        if (isEdge || style(box).overflowX !== 'visible') return false // What is cut off here isn't seen further out.
      }
      return false
    }
    const textTouches = (element) =>
      [...element.childNodes].some((node) => {
        if (node.nodeType !== 3 || node.data.trim() === '') return false
        const range = document.createRange()
        range.selectNode(node)
        return touches(range.getBoundingClientRect(), element, 3)
      })
    const contrastOf = (field) => {
      const frame = around(field).findLast((box) => hasBorder(box, 'Bottom')) ?? field
      const behind = around(frame.parentElement).map((box) => style(box).backgroundColor)
      const [border, ground] = [luminance([...behind, style(frame).borderBottomColor]), luminance(behind)]
      return (Math.max(border, ground) + 0.05) / (Math.min(border, ground) + 0.05)
    }
    const isNative = (field) => field.matches('[type="checkbox"], [type="radio"]') && style(field).appearance !== 'none'
    // It is drawn as a menu's button, with its words and an arrow, and has no border to be known by.
    const isMenu = (field) => field.localName === 'select' && !hasBorder(field, 'Bottom')
    const within = ':is(main, [role="dialog"])'
    const nameOf = (element) => (element.innerText || element.ariaLabel || element.name || element.type).slice(0, 30)
    const found = {
      'texts touch a border': shown(`${within} *`).filter(textTouches),
      // A cell of a grid may be a field itself.
      'fields touch a border': shown(`${within} .mantine-InputWrapper-root:not(table *)`).filter((field) =>
        touches(field.getBoundingClientRect(), field.parentElement, 4),
      ),
      'fields have a border below 3 to 1': shown(
        ':is(input, select, textarea):enabled:not([type="file"], [type="range"], :checked, :indeterminate)',
      ).filter((field) => field.offsetWidth > 1 && !isNative(field) && !isMenu(field) && contrastOf(field) < 3),
    }
    return Object.entries(found)
      .filter(([, all]) => all.length > 0)
      .map(([fault, all]) => `${all.length} ${fault}: ${all.slice(0, 4).map(nameOf).join(' | ')}`.replaceAll('\n', ' '))
  })

export const layoutFaults = async (page) => [...(await fitFaults(page)), ...(await borderFaults(page))]
