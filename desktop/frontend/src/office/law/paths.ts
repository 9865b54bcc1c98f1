export const lawPaths = {
  law: '/law',
  /** A whole text, opened at one of its parts. */
  text: (id: string, part?: number) => `/law/${encodeURIComponent(id)}${part === undefined ? '' : `/${part}`}`,
}
