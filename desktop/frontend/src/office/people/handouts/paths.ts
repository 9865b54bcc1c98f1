export const handoutsPaths = {
  handouts: '/handouts',
  handout: (id: string) => `/handouts/${id}`,
}
