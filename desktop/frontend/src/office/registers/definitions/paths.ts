export const definitionsPaths = {
  /** The registers that a province has defined: their list, who has one, and its editor. */
  registers: '/registers',
  register: (id: string) => `/registers/${encodeURIComponent(id)}`,
  newRegister: '/registers/new',
  editRegister: (id: string) => `/registers/${encodeURIComponent(id)}/edit`,
}
