import { withPracticeMark } from './PracticeMark'

// Prints a document of the node's: in a frame of its own, so that the page stays as it is.
export function printHtml(html: string): void {
  const frame = document.createElement('iframe')
  frame.setAttribute('aria-hidden', 'true')
  frame.dataset.slip = ''
  frame.style.cssText = 'position:fixed;width:0;height:0;border:0'
  frame.srcdoc = withPracticeMark(html)
  frame.onload = () => {
    const page = frame.contentWindow
    if (page === null) return
    page.onafterprint = () => frame.remove()
    page.print()
  }
  document.querySelector('iframe[data-slip]')?.remove()
  document.body.append(frame)
}
