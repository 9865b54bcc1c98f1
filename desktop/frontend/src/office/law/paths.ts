const text = (id: string, part?: number) => `/law/${encodeURIComponent(id)}${part === undefined ? '' : `/${part}`}`

export const lawPaths = {
  law: '/law',
  /** A whole text, opened at one of its parts. */
  text,
  hit: (hit: { text: { id: string }; part: number; whole?: boolean }) =>
    text(hit.text.id, hit.whole === true ? undefined : hit.part),
}
