import { lazyComponent } from '../../base/loading'
import { paths } from '../../base/ui/router'
import { route } from '../../base/ui/routes'

const BookPage = lazyComponent(() => import('./BookPage'), 'BookPage')

export const booksPaths = {
  book: (collection: string, year?: number | string) =>
    `${paths.list(collection)}/book${year === undefined ? '' : `/${year}`}`,
}

export const routes = [
  route('book', '/c/:collection/book/:year?', ({ collection, year }) => <BookPage register={collection} year={year} />),
]

export const topics = { book: 'leader/books' }
