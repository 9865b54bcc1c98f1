// The address of one answer. It isn't in paths.ts, which the first script holds.
import { withQuery } from '../overview/queries'
import { reportsPaths } from './paths'

/** Without `sending` it is the latest answer, and without `commune` the office's own. */
export const answerAddress = (id: string, commune: string | undefined, sending?: number) =>
  withQuery(reportsPaths.report(id), { commune, sending: sending?.toString() })
