export const provincePaths = {
  communes: '/communes',
  /** The same list, searched for one commune. */
  commune: (name: string) => `/communes?q=${encodeURIComponent(name)}`,
}
