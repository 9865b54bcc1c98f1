// Where a result of the search leads, and its key among the bar's options.
import type { LawHit } from './calls'
import { lawPaths } from './paths'

export const hitPath = (hit: LawHit) => lawPaths.text(hit.text.id, hit.whole === true ? undefined : hit.part)

export const articleKey = (hit: LawHit) => `law ${hitPath(hit)}`
