// Ctrl with plus, minus, 0 or the wheel. The window sets the size and remembers it (zoom.go).
const zoom = (step) => (window.chrome?.webview ?? webkit.messageHandlers.zoom).postMessage(`zoom ${step}`)

const zoomByKey = (event) => {
  const step = { '+': 'in', '=': 'in', '-': 'out', 0: 'reset' }[event.key]
  if (!step || !event.ctrlKey || event.altKey) return // Windows reports AltGr as Ctrl+Alt.
  event.preventDefault()
  zoom(step)
}
addEventListener('keydown', zoomByKey, { capture: true })

let scrolled = 0 // A touchpad sends many small movements.
const zoomByWheel = (event) => {
  if (!event.ctrlKey) return
  event.preventDefault()
  scrolled += event.deltaY
  if (Math.abs(scrolled) < 25) return
  zoom(scrolled < 0 ? 'in' : 'out')
  scrolled = 0
}
addEventListener('wheel', zoomByWheel, { capture: true, passive: false })

vungxa.zoomNotKept = (reason) => notify(`${say('Không lưu được cỡ chữ', "The text's size wasn't saved")}: ${reason}`)
