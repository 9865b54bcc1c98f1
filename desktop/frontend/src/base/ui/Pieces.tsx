/** A text that breaks between its items before it breaks inside one. Each item but the last ends with `after`. */
export function Pieces({ text, after }: { text: string; after: string }) {
  return text.split(`${after} `).flatMap((piece, at, all) => [
    <span key={at} style={{ display: 'inline-block' }}>
      {at < all.length - 1 ? piece + after : piece}
    </span>,
    ' ',
  ])
}
