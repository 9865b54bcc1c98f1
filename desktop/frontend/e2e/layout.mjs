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
  globalThis.fetch = (...args) => watched(fetch(...args))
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

/** Waits until a page with `watchWork` has had nothing to load or to draw for two frames. */
export const settled = (page) =>
  page.evaluate(async () => {
    const deadline = performance.now() + 120_000
    const isBusy = () =>
      globalThis.pendingWork.size > 0 ||
      document.fonts.status === 'loading' ||
      document.querySelector('[data-reading], [aria-busy="true"]') !== null
    for (let calm = 0; calm < 2; calm = isBusy() ? 0 : calm + 1) {
      if (performance.now() > deadline) throw new Error(`${document.location.pathname} is still loading`)
      await new Promise(globalThis.requestAnimationFrame)
    }
  })

/** Says whether the page scrolls sideways, which controls are cut off, and whether fields touch a border. */
export const layoutFaults = (page) =>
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
    // A cell of a grid may be a field itself.
    const touchesBox = (field) => {
      const { left } = field.getBoundingClientRect()
      for (let box = field.parentElement; box.localName !== 'main'; box = box.parentElement)
        if (style(box).borderLeftWidth !== '0px' && left - box.getBoundingClientRect().left < 4) return true
      return false
    }
    const touching = [...document.querySelectorAll('main .mantine-InputWrapper-root:not(table *)')].filter(
      (field) => field.checkVisibility() && touchesBox(field),
    )
    return [
      ...(touching.length > 0 ? [`${touching.length} fields touch the border of their box`] : []),
      ...([document.documentElement, document.querySelector('main')].some(tooWide) ? ['it scrolls sideways'] : []),
      ...(clipped.length > 0 ? [`${clipped.length} controls are clipped: ${clipped.slice(0, 4).join(' | ')}`] : []),
    ]
  })
