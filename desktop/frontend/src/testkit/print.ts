/** Returns the document that the page last gave to the printer, if any. */
export function printedHtml(): string | undefined {
  return document.querySelector<HTMLIFrameElement>('iframe[data-slip]')?.srcdoc
}
