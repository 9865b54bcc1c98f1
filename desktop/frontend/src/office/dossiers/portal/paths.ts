export const portalPaths = {
  /** Copying to the official system: the next dossier that waits, or one. */
  portal: '/portal',
  portalOf: (collection: string, id: string) => `/portal/${encodeURIComponent(collection)}/${encodeURIComponent(id)}`,
  portalList: '/portal/list',
}
