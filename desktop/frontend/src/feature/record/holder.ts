// Who has to act on a piece of work, in words.
import type { Task } from '../../base/api/types'
import { showDay } from '../../base/format/time'
import type { Translate } from '../../base/i18n'
import type { recordTexts } from './texts'

/**
 * An approver who answers for the work is named in its holder's place. Work of an officer who has left is marked as
 * unassigned. Undefined if nobody was given it. Who works on a restricted record is named only on its own page.
 */
export function holderText(
  task: Pick<Task, 'holder' | 'holder_left' | 'approver' | 'secret'>,
  t: Translate<typeof recordTexts>,
) {
  const { holder, holder_left: left, approver } = task
  if (task.secret === true) return left === undefined ? holder && t('naming.assigned') : t('links.unassigned')
  if (approver === undefined) return left === undefined ? holder : t('batch.holderLeft', { name: left })
  const name = approver.name ?? t('batch.aLeader')
  if (!approver.waiting) return t('batch.waitedFor', { name })
  if (approver.since_ms === undefined) return t('batch.waitsFor', { name })
  return t('batch.waitsForSince', { name, day: showDay(approver.since_ms) })
}

/** Whether a row names its holder. A restricted record doesn't, and one of an officer who has left has a warning. */
export const isHeldOpen = ({ due, secret, holder_left: left }: Task) => !due?.done && !secret && left === undefined
