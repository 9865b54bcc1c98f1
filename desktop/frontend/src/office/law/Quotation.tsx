// An article or some of its clauses, word for word, with its source and all that may have outdated it.
import type { ReactNode } from 'react'
import { dotted } from '../../base/format/text'
import { showDate } from '../../base/format/time'
import { useWords, type Translate } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { Link } from '../../base/ui/router'
import type { LawHit, LawText } from './calls'
import css from './law.module.css'
import { hitPath } from './hits'
import { lawPaths } from './paths'
import { lawTexts } from './texts'

/** An article's heading stays in the law's own language. */
export const headingOf = ({ number, heading }: { number?: string; heading?: string }) =>
  [number && `Điều ${number}`, heading].filter(Boolean).join('. ')

/** A decree and its like have their number after their kind, and a law after its name. */
const kind = /^(Nghị định|Nghị quyết|Thông tư liên tịch|Thông tư|Quyết định|Chỉ thị|Kế hoạch|Công văn)(?= |$)/

/** A consolidated text is cited by its law's number. */
export function sourceOf({ title, number: own, consolidates }: LawText, within?: string): string {
  const number = consolidates ?? own
  const numbered = kind.test(title) ? title.replace(kind, (name) => `${name} số ${number}`) : `${title} số ${number}`
  const version = consolidates === undefined ? '' : ` (văn bản hợp nhất${own && ` số ${own}`})`
  return `${within === undefined ? '' : `${within} ban hành kèm theo `}${number === '' ? title : numbered}${version}`
}

export type Place = Pick<LawHit, 'number' | 'heading' | 'shown' | 'within' | 'changed_by'>

/** Cites as a document does: the clause, the article and the text, and what ends them. */
export function citationOf(text: LawText, { number, heading, shown, within, changed_by: changes }: Place): string {
  const place = number === undefined ? [heading] : [shown && `khoản ${shown.join(' và ')}`, `Điều ${number}`]
  const since = ({ in_force: day, name }: Links[number]) => `từ ngày ${showDate(day)} theo ${name}`
  const [repeal, replacement] = [changes?.find(({ repeals }) => repeals === true), text.replaced_by?.[0]]
  const ends = [
    repeal && `điều này bị bãi bỏ ${since(repeal)}`,
    replacement && `văn bản hết hiệu lực ${since(replacement)}`,
    text.expired === true && `văn bản hết hiệu lực sau ngày ${showDate(text.ends ?? '')}`,
    text.may_have_ended === true && `văn bản có thể đã hết hiệu lực sau ngày ${showDate(text.ends ?? '')}`,
  ].filter(Boolean)
  return [...place, sourceOf(text, within), ends.length > 0 && `(${ends.join('; ')})`].filter(Boolean).join(' ')
}

export const daysOf = (t: Translate<typeof lawTexts>, { in_force: first, ends }: LawText) =>
  [t('library.inForce', { day: showDate(first) }), ends && t('library.until', { day: showDate(ends) })].join(' ').trim()

type Links = NonNullable<LawText['amended_by']>

type MarksProps = {
  text?: LawText
  /** With it, the marks leave out what was done to the text's other articles. */
  article?: Pick<LawHit, 'changed_by' | 'repealed' | 'district'> | undefined
  /** Within a control that leads somewhere else, it has none. */
  links?: boolean
}

export function Marks({ text, article, links = true }: MarksProps) {
  const { t } = useWords(lawTexts)
  const chip = (words: string, all: Links, isOver = false) =>
    all.length > 0 && (
      <Chip tone={isOver ? 'bad' : 'wait'}>
        {words}
        {all
          .filter(({ id }, i) => all.findIndex((other) => other.id === id) === i)
          .map(({ id, name, future, in_force: day }, i) => {
            const named = future === true ? t('library.later', { name, day: showDate(day) }) : name
            return (
              <span key={id}>
                {i > 0 && ','} {links ? <Link to={lawPaths.text(id)}>{named}</Link> : named}
              </span>
            )
          })}
      </Chip>
    )
  const [replaced, repealed] = [text?.replaced === true, article?.repealed === true]
  const changes = (repeals: boolean) => article?.changed_by?.filter((link) => (link.repeals ?? false) === repeals) ?? []
  const amendments = text?.amended_by?.filter((link) => article === undefined || link.articles === undefined) ?? []
  return (
    <span className={css.marks}>
      {text?.future === true && <Chip tone="bad">{t('library.future')}</Chip>}
      {text?.expired === true && <Chip tone="bad">{t('library.expired')}</Chip>}
      {text?.may_have_ended === true && <Chip tone="wait">{t('library.mayHaveEnded')}</Chip>}
      {chip(t(replaced ? 'library.replaced' : 'library.replacedLater'), text?.replaced_by ?? [], replaced)}
      {chip(t(repealed ? 'library.repealed' : 'library.repealedLater'), changes(true), repealed)}
      {chip(t('library.articleAmended'), changes(false))}
      {chip(t('library.amended'), amendments)}
      {article?.district === true && <Chip tone="wait">{t('library.district')}</Chip>}
    </span>
  )
}

export function Quotation({ hit, links = true, action }: { hit: LawHit; links?: boolean; action?: ReactNode }) {
  const { t } = useWords(lawTexts)
  const { text, excerpt, shown, clauses } = hit
  const heading = headingOf(hit) || text.title
  return (
    <div className={css.quotation}>
      <div>
        <b lang="vi">{links ? <Link to={hitPath(hit)}>{heading}</Link> : heading}</b>{' '}
        <Marks text={text} article={hit.whole === true ? undefined : hit} links={links} />
      </div>
      {excerpt && (
        <p lang="vi">
          {excerpt.map(({ text: words, marked }, i) => (marked === true ? <mark key={i}>{words}</mark> : words))}
        </p>
      )}
      <div className={css.source}>
        <small>
          {dotted(
            sourceOf(text, hit.within),
            shown && clauses > 1 && t('library.clauseOf', { clauses: shown.join(', '), n: clauses }),
            daysOf(t, text),
          )}
        </small>
        {excerpt && action}
      </div>
    </div>
  )
}
