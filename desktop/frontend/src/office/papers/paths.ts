export const papersPaths = {
  papers: '/papers',
}
