// What a record is called in a heading, a row, a search result and a link.
import type { Rec, Task } from '../../base/api/types'
import { dotted } from '../../base/format/text'
import type { Translate } from '../../base/i18n'
import { procedureText } from '../../base/i18n/procedures'
import { scoreSteps } from '../../office/scores/stored'

export type Named = Pick<Task, 'who' | 'about' | 'code' | 'secret' | 'subject' | 'unnamed' | 'short'>

type Naming = {
  /** Whom the record is about, or else its applicant. */
  name: string
  /** Follows a name that is only the applicant's. */
  role: string
  about: string
  /** Names the applicant where she is somebody else. */
  applicant: string
}

const spelling = (name: string) => name.normalize().toLowerCase().replace(/\s+/g, ' ').trim()

/** A screen may be seen by anybody, so a restricted record shows neither a name nor its text, which may hold one. */
export function namingOf(task: Named, t: Translate): Naming {
  if (task.secret === true) return { name: '', role: '', about: t('naming.restricted'), applicant: '' }
  const { who, subject: name = who } = task
  return {
    name,
    role: task.unnamed === true && who !== '' ? t('naming.isApplicant') : '',
    about: procedureText(task.short ?? task.about),
    applicant: who === '' || spelling(who) === spelling(name) ? '' : t('naming.applicant', { name: who }),
  }
}

/** Every officer has a score sheet, so the name of a step, its period and its officer give nothing away. */
export const hidesWords = ({ secret, collection }: Rec) => secret === true && collection !== scoreSteps.register

export const nameWithRole = ({ name, role }: Naming) => `${name} ${role}`.trim()

/** Who and what in one text. */
export function captionOf(task: Named, t: Translate): string {
  const naming = namingOf(task, t)
  return dotted(nameWithRole(naming), naming.about)
}

/** What a dialog, a draft or a link calls a whole record. */
export function titleOf({ title, secret, task }: Rec, t: Translate): string {
  if (secret === true) return t('naming.restricted')
  return task?.unnamed === true ? `${title} ${t('naming.isApplicant')}` : (task?.subject ?? title)
}

/** Returns what tells namesakes in a list apart, by their ids: the hamlet, and the number if that isn't enough. */
export function tellApart(tasks: Task[]): Map<string, string> {
  const byName = new Map<string, Task[]>()
  for (const task of tasks) {
    const name = spelling(task.subject ?? task.who)
    if (name !== '' && task.secret !== true) byName.set(name, [...(byName.get(name) ?? []), task])
  }
  const distinctions = new Map<string, string>()
  for (const namesakes of byName.values())
    for (const { id, hamlet, about, code } of namesakes) {
      const others = namesakes.filter((other) => other.id !== id)
      const hasTwin = others.some((other) => other.hamlet === hamlet && other.about === about)
      if (others.length > 0) distinctions.set(id, dotted(hamlet, hasTwin && code))
    }
  return distinctions
}
