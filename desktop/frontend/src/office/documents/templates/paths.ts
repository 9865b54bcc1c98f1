export const templatesPaths = {
  /** The page of Word templates, which officers who don't manage the office can read too. */
  templates: (register: string) => `/templates/${encodeURIComponent(register)}`,
}
