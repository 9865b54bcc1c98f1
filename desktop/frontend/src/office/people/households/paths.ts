export const householdsPaths = {
  /** Whom one of their records names. */
  person: (collection: string, id: string) => `/people/${encodeURIComponent(collection)}/${encodeURIComponent(id)}`,
}
