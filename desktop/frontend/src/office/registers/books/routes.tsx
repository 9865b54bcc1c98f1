import { lazyComponent } from '../../../base/loading'
import { route } from '../../../base/ui/routes'

const BookPage = lazyComponent(() => import('./BookPage'), 'BookPage')
const YearEndPage = lazyComponent(() => import('./YearEndPage'), 'YearEndPage')

export const routes = [
  route('yearEnd', '/year-end/:year?', ({ year }) => <YearEndPage year={year} />),
  route('book', '/c/:collection/book/:year?', ({ collection, year }) => <BookPage register={collection} year={year} />),
]

export const topics = { book: 'leader/books', yearEnd: 'leader/books' }
