export const duplicatesPaths = {
  duplicates: '/duplicates',
}
