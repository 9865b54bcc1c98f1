// WebKitGTK hides dropped and pasted files from a page. This gets them from files_linux.c, and repeats the event with
// the files in it, so that the page needs no code of its own for the window.
const repeatWith = (files, { type, target }) => {
  const data = { files, types: ['Files'], getData: () => '' }
  const event = new Event(type, { bubbles: true, cancelable: true })
  event[type === 'paste' ? 'clipboardData' : 'dataTransfer'] = data
  const receiver = target.isConnected ? target : document.body
  receiver.dispatchEvent(event)
}

let awaitsFiles = null
const askForFiles = ({ type, target }) => {
  awaitsFiles = { type, target }
  webkit.messageHandlers[type].postMessage('')
}

const onDrag = (event) => {
  const { types, files } = event.dataTransfer
  if (!event.isTrusted || files.length > 0 || !types.includes('text/uri-list') || event.target.type === 'file') return
  event.preventDefault()
  event.stopImmediatePropagation()
  if (event.type === 'dragover') return repeatWith([], event)
  event.target.dispatchEvent(new DragEvent('dragleave', { bubbles: true })) // It may have been only a link.
  askForFiles(event)
}
addEventListener('dragover', onDrag, true)
addEventListener('drop', onDrag, true)

const onPaste = (event) => {
  if (!event.isTrusted || event.clipboardData.files.length > 0) return
  // Word and Excel copy a picture of the text along with it, and then the text is meant.
  const { types } = event.clipboardData
  if (types.includes('text/uri-list') || !types.includes('text/plain')) askForFiles(event)
}
addEventListener('paste', onPaste, true)

// The window answers this chooser itself, without a dialog.
const chooser = element('input', { type: 'file', multiple: true })
chooser.onchange = () => repeatWith([...chooser.files], awaitsFiles)
vungxa.takeFiles = () => {
  chooser.value = ''
  chooser.click()
}

vungxa.takePicture = (base64) => {
  const text = atob(base64)
  const bytes = new Uint8Array(text.length).map((_, i) => text.charCodeAt(i))
  repeatWith([new File([bytes], 'image.png', { type: 'image/png' })], awaitsFiles)
}
