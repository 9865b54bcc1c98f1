// WebKitGTK ignores a paper's size. This makes a copy of what would be printed, reads its size and margins from its
// style, and hands it to print_linux.c or to the browser. DESIGN.md says which gets what.
const fetched = async (address) => {
  const answer = await fetch(address)
  if (!answer.ok) throw new Error(`${answer.status} ${address}`)
  return answer
}

const asDataUrl = async (address) => {
  const reader = new FileReader()
  reader.readAsDataURL(await (await fetched(address)).blob())
  await new Promise((onload, onerror) => Object.assign(reader, { onload, onerror }))
  return reader.result
}

const pictureOf = (source) => {
  if (source.toDataURL) return source.toDataURL()
  const canvas = element('canvas', { width: source.naturalWidth, height: source.naturalHeight })
  canvas.getContext('2d').drawImage(source, 0, 0)
  return canvas.toDataURL()
}

// Copies a document with what its markup lacks: drawings, pictures and typed values.
const copyOf = (original) => {
  const copy = original.documentElement.cloneNode(true)
  const stateful = 'canvas, img, input, textarea, option'
  const copies = copy.querySelectorAll(stateful)
  original.querySelectorAll(stateful).forEach((from, i) => {
    const to = copies[i]
    if (from.matches('canvas')) to.style.background = `url(${pictureOf(from)}) 0 0 / 100% 100%`
    if (from.matches('canvas')) to.style.cssText += '-webkit-print-color-adjust: exact; print-color-adjust: exact'
    if (from.naturalWidth > 0 && !from.src.startsWith('data:')) to.src = pictureOf(from)
    if (from.matches('textarea')) to.textContent = from.value
    if (from.matches('option')) to.toggleAttribute('selected', from.selected)
    if (from.matches('input')) to.toggleAttribute('checked', from.checked)
    if (from.matches('input')) to.setAttribute('value', from.type === 'password' ? '' : from.value)
  })
  return copy
}

// Returns a copy's style as it applies on paper, with its fonts. `--page` is readable where `page` isn't.
const styleOf = async (copy) => {
  const read = async (sheet) => (sheet.href ? (await fetched(sheet.href)).text() : sheet.textContent)
  let css = (await Promise.all([...copy.querySelectorAll('style, link[rel=stylesheet]')].map(read))).join('\n')
  for (const [whole, address] of css.matchAll(/url\((\/[^)]+\.woff2)\)/g)) {
    css = css.replace(whole, `url(${await asDataUrl(address)})`)
  }
  return css
    .replace(/@media[^{]+/g, (query) => query.replace(/\bscreen\b/g, 'speech').replace(/\bprint\b/g, 'all'))
    .replace(/([{;]\s*)page:([^;}]+)/g, '$1--page:$2;page:$2')
}

// Reads the @page rules that apply. Our papers give their margins in millimetres.
const paperOf = (css, name) => {
  const rules = [...css.matchAll(/@page\s*([\w-]*)\s*\{([^}]*)/g)].filter((rule) => ['', name].includes(rule[1]))
  const rule = rules.at(-1)?.[2] ?? ''
  const margins = (rule.match(/margin:\s*([^;]+)/)?.[1] ?? '10mm').trim().split(/\s+/).map(parseFloat)
  const [top, right = top, bottom = top, left = right] = margins
  const [size, width, height] = /\ba5\b/i.test(rule) ? ['iso_a5', 148, 210] : ['iso_a4', 210, 297]
  return { size, width, height, top, right, bottom, left, needsBrowser: /landscape|@/.test(rule) }
}

// Leaves out what isn't printed, such as the page behind a paper. The elements stay, since selectors may count them.
const emptyHidden = (parent, view) => {
  for (const child of parent.children) {
    if (child.matches('svg, select')) continue
    if (view.getComputedStyle(child).display !== 'none') emptyHidden(child, view)
    else child.replaceWith(element(child.localName, { style: 'display: none !important' }))
  }
}

const printCopy = async (copy, frame) => {
  const css = await styleOf(copy)
  copy.querySelectorAll('script, iframe, link, style, title').forEach((part) => part.remove())
  // A title stays in the browser's history and the printer's list of jobs.
  copy.querySelector('head').append(element('title', { text: 'Vùng Xa' }), element('style', { textContent: css }))
  // A browser that translates a paper sends its text away.
  copy.translate = false
  copy.querySelector('head').append(element('meta', { name: 'google', content: 'notranslate' }))
  frame.srcdoc = `<!doctype html>${copy.outerHTML}`
  await new Promise((onload) => document.body.append(Object.assign(frame, { onload })))
  const { contentWindow: view, contentDocument: sheet } = frame
  emptyHidden(sheet.body, view)
  const pageOf = (part) => view.getComputedStyle(part).getPropertyValue('--page').trim()
  const paper = paperOf(css, pageOf([...sheet.body.querySelectorAll('*')].findLast(pageOf) ?? sheet.body))
  frame.style.width = `${paper.width - paper.left - paper.right}mm`
  frame.style.height = `${paper.height - paper.top - paper.bottom}mm`
  const runsOver = (head) => head.parentElement.getBoundingClientRect().bottom > frame.clientHeight
  const html = () => `<!doctype html>${sheet.documentElement.outerHTML}`
  if (paper.needsBrowser || [...sheet.querySelectorAll('thead')].some(runsOver)) {
    notify(say('Bản in này sẽ mở trong trình duyệt.', 'This paper opens in the browser for printing.'))
    return webkit.messageHandlers.printInBrowser.postMessage(html())
  }
  // GTK sets the margins. WebKit prints 90 pixels to the inch, where CSS has 96.
  sheet.querySelector('style').textContent = `${css.replaceAll('@page', '@unused')} html { zoom: ${90 / 96} }`
  webkit.messageHandlers.print.postMessage({ ...paper, html: html() })
}

vungxa.notPrinted = (why) => notify(`${say('Chưa in được', 'Nothing was printed')}: ${why}`)

const replacePrint = (view) => {
  view.print = () => {
    const frame = element('iframe', { style: 'position: fixed; width: 190mm; border: 0; visibility: hidden' })
    printCopy(copyOf(view.document), frame)
      .catch(vungxa.notPrinted)
      .finally(() => {
        frame.remove()
        view.dispatchEvent(new Event('afterprint'))
      })
  }
}
replacePrint(window)
document.addEventListener('load', ({ target }) => target.srcdoc && replacePrint(target.contentWindow), true)
