export const watchPaths = {
  /** One of a province's offices. */
  office: (commune: string) => `/offices/${encodeURIComponent(commune)}`,
}
