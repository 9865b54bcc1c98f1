// The route of a person's page is in app/routes.tsx, with the counter's other pages.
export const householdsPaths = {
  /** Whom one of their records names. */
  person: (collection: string, id: string) => `/people/${encodeURIComponent(collection)}/${encodeURIComponent(id)}`,
}

export const topics = { person: 'office/privacy#a-citizens-request' }
