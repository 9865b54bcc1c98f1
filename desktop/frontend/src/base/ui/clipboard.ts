// Puts a text where the next Ctrl+V takes it from.

/**
 * Browsers offer the clipboard API only over HTTPS or on this machine. Elsewhere a selection is copied, as by Ctrl+C.
 */
export async function copyText(text: string): Promise<boolean> {
  try {
    if (window.isSecureContext) {
      await navigator.clipboard.writeText(text)
      return true
    }
  } catch {
    // It isn't allowed here: the older way may be.
  }
  return copySelected(text)
}

function copySelected(text: string): boolean {
  const had = document.activeElement
  const area = document.createElement('textarea')
  area.value = text
  area.setAttribute('aria-hidden', 'true')
  area.style.cssText = 'position: fixed; top: 0; opacity: 0'
  document.body.append(area)
  area.select()
  try {
    // eslint-disable-next-line @typescript-eslint/no-deprecated -- nothing else copies over plain HTTP
    return document.execCommand('copy')
  } catch {
    return false
  } finally {
    area.remove()
    if (had instanceof HTMLElement) had.focus()
  }
}
