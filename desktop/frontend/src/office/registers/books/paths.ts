import { paths } from '../../../base/ui/router'

export const booksPaths = {
  yearEnd: (year?: number) => (year === undefined ? '/year-end' : `/year-end/${year}`),
  book: (collection: string, year?: number | string) =>
    `${paths.list(collection)}/book${year === undefined ? '' : `/${year}`}`,
}
