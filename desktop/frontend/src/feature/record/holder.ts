// Who holds a piece of work, in words.
import type { Task } from '../../base/api/types'
import type { Translate } from '../../base/i18n'

/** Work of an officer who has left is marked as unassigned. Undefined if nobody was given it. */
export function holderText({ holder, holder_left: name }: Pick<Task, 'holder' | 'holder_left'>, t: Translate) {
  return name === undefined ? holder : t('batch.holderLeft', { name })
}
