// Counts the looks of a page's parts: three kinds of button, four sizes of text, one focus ring and one kind of tab.
// The functions that run in the browser can use nothing else of this file.

const textSizes = [12, 14, 18, 26]

/** How many looks all pages together may have. A step that destroys something is red, and isn't counted. */
const mostLooks = { button: 3, tab: 1, 'focus ring': 1 }

/** Returns the page's sizes of text and its looks, each with an example. Paper has its own, and is left out. */
const measure = (page) =>
  page.evaluate(() => {
    const style = (element) => globalThis.getComputedStyle(element)
    const shown = (selector) =>
      [...document.querySelectorAll(selector)].filter(
        (element) =>
          element.checkVisibility({ visibilityProperty: true }) && !element.closest('[data-sheet], .visually-hidden'),
      )
    const nameOf = (element) =>
      `${element.localName} "${(element.innerText || element.name || '').slice(0, 30).replaceAll('\n', ' ')}"`
    const sizeOf = (element) => Math.round(parseFloat(style(element).fontSize) * 10) / 10
    const looks = (elements, lookOf) => Object.fromEntries(elements.map((one) => [lookOf(one), nameOf(one)]))
    const hasText = (element) => [...element.childNodes].some((node) => node.nodeType === 3 && node.data.trim() !== '')
    const controls = shown('a[href], button, input:not([type=checkbox], [type=radio]), select, textarea, summary')
    const transparent = 'rgba(0, 0, 0, 0)'
    const buttonLook = (button) => {
      const { backgroundColor, borderTopColor, borderTopWidth, borderRadius } = style(button)
      const border = borderTopWidth === '0px' ? transparent : borderTopColor
      if (backgroundColor === transparent && border === transparent) return 'plain'
      return `${backgroundColor} in ${border}, with corners of ${borderRadius}`
    }
    const tabLook = (tab) => {
      const { backgroundColor, boxShadow, color } = style(tab)
      return `${color} on ${backgroundColor}, with ${boxShadow}`
    }
    const ringOf = (control) => {
      control.focus({ preventScroll: true })
      const frames = [control, control.closest('.mantine-Input-input, label') ?? control]
      return frames.map(style).find(({ outlineStyle }) => outlineStyle !== 'none')?.outline ?? 'none'
    }
    // A figure that opens its list, a tile of a map, and the icon that clears a field are pictures, and no buttons.
    const isPicture = (element) =>
      element.matches('[data-figure], figure *') || (element.localName === 'button' && element.innerText === '')
    const buttons = shown('button, .mantine-Button-root').filter(
      (one) =>
        !isPicture(one) &&
        !one.matches(':disabled, [data-disabled], :hover, [aria-haspopup]:not(.mantine-Button-root)') &&
        !one.getAttribute('style')?.includes('red'),
    )
    const found = {
      sizes: looks(
        shown('body *')
          .filter(hasText)
          .filter((one) => sizeOf(one) > 0),
        sizeOf,
      ),
      small: controls.filter((one) => sizeOf(one) < 14 && !isPicture(one)).map(nameOf),
      button: looks(buttons, buttonLook),
      tab: looks(
        shown('main [aria-pressed="true"], main [role="tab"][aria-selected="true"]').filter((one) => !isPicture(one)),
        tabLook,
      ),
    }
    const focused = document.activeElement
    // A form scrolls to a focused field that its buttons cover.
    const main = document.querySelector('main')
    const scrolled = main.scrollTop
    const kinds = new Map(controls.filter((one) => !one.disabled).map((one) => [one.localName + one.className, one]))
    found['focus ring'] = looks([...kinds.values()], ringOf)
    document.activeElement.blur() // A field's list closes with that.
    focused.focus({ preventScroll: true })
    main.scrollTop = scrolled
    return found
  })

/** Returns a function that names a page's faults. A look that is one too many is a fault of the first page with it. */
export function countParts() {
  const known = Object.fromEntries(Object.keys(mostLooks).map((part) => [part, new Map()]))
  return async (page) => {
    await page.keyboard.press('Shift') // The browser draws the ring only for somebody who uses the keyboard.
    const found = await measure(page)
    const faults = Object.entries(found.sizes)
      .filter(([size]) => !textSizes.includes(Number(size)))
      .map(([size, example]) => `${example} has text of ${size} px`)
    if (found.small.length > 0) faults.push(`controls are smaller than 14 px: ${found.small.slice(0, 4).join(', ')}`)
    for (const [part, most] of Object.entries(mostLooks)) {
      const added = Object.entries(found[part]).filter(([look]) => !known[part].has(look))
      for (const [look, example] of added) known[part].set(look, example)
      const all = [...known[part]].map(([look, example]) => `${example} is ${look}`).join('; ')
      if (added.length > 0 && known[part].size > most) faults.push(`more than ${most} looks of ${part}: ${all}`)
    }
    return faults
  }
}
