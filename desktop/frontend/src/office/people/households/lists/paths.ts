export const householdListsPaths = {
  householdsImport: '/households/import',
}
