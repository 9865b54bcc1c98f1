// What the window adds to every page that it shows. The scripts of this folder run in one block, after this one.
// The window calls the functions of `vungxa`.
const vungxa = (window.vungxa = {})
const own = window.go !== undefined // the window's own page, which calls Shell itself
const say = (vi, en) => (document.documentElement.lang === 'en' ? en : vi)
const element = (tag, properties) => Object.assign(document.createElement(tag), properties)

const onScreenOnly = element('style', { textContent: '@media print { #window-note { display: none } }' })
const notify = (text) => {
  const note = element('button', { id: 'window-note', type: 'button', textContent: text, onclick: () => note.remove() })
  note.style.cssText = `position: fixed; right: 1rem; bottom: 1rem; z-index: 10000; max-width: 30rem;
    padding: 0.75rem 1rem; border: 0; border-radius: 4px; background: #1d2733; color: #fff; font: inherit;
    text-align: left; white-space: pre-line; overflow-wrap: anywhere`
  note.setAttribute('role', 'status')
  setTimeout(() => note.remove(), 30_000)
  document.getElementById(note.id)?.remove()
  document.head.append(onScreenOnly)
  document.body.append(note)
}

vungxa.saved = (name, folder) => notify(`${say('Đã lưu', 'Saved')}: ${name}\n${say('vào', 'in')} ${folder}`)

let cover = null
vungxa.cover = () => {
  if (own || cover) return
  cover = element('dialog', { oncancel: (event) => event.preventDefault() })
  cover.textContent = say('Đang mở lại dữ liệu trên máy này…', "Opening this machine's data again…")
  document.body.append(cover)
  cover.showModal()
}

vungxa.goOn = (page) => {
  if (own) return
  if (new URL(page).origin !== location.origin) return location.replace(page)
  cover?.remove()
  cover = null
}

addEventListener('keydown', (event) => {
  const key = (event.ctrlKey ? 'ctrl+' : '') + event.key.toLowerCase()
  if (key === 'ctrl+p') print()
  else if (['f5', 'ctrl+f5', 'ctrl+r'].includes(key)) reload()
  else return
  event.preventDefault()
})

// A file or a link that no part of the page takes must not replace the page.
for (const type of ['dragover', 'drop']) {
  addEventListener(type, (event) => {
    const navigates = event.dataTransfer.types.some((kind) => kind === 'Files' || kind === 'text/uri-list')
    if (navigates && event.target.type !== 'file') event.preventDefault()
  })
}
