// One clause of an article, word for word, with its source and all that may have outdated it.
import type { ReactNode } from 'react'
import { dotted } from '../../base/format/text'
import { showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { Link } from '../../base/ui/router'
import type { LawHit, LawText } from './calls'
import css from './law.module.css'
import { lawPaths } from './paths'
import { lawFirstTexts } from './texts.first'

/** An article's heading stays in the law's own language. */
export const headingOf = ({ number, heading }: { number?: string; heading?: string }) =>
  [number && `Điều ${number}`, heading].filter(Boolean).join('. ')

/** A decree and its like have their number after their kind, and a law after its name. */
const kind = /^(Nghị định|Nghị quyết|Thông tư liên tịch|Thông tư|Quyết định|Chỉ thị|Kế hoạch|Công văn)(?= |$)/

export function sourceOf({ title, number }: LawText, within?: string): string {
  const numbered = kind.test(title) ? title.replace(kind, (name) => `${name} số ${number}`) : `${title} số ${number}`
  return `${within === undefined ? '' : `${within} ban hành kèm theo `}${number === '' ? title : numbered}`
}

type MarksProps = { text: LawText; district?: boolean | undefined; links?: boolean }

/** Within a control that leads somewhere else, it has no `links`. */
export function Marks({ text, district = false, links = true }: MarksProps) {
  const { t } = useWords(lawFirstTexts)
  const others = (all: NonNullable<LawText['amended_by']>) =>
    all.map(({ id, name, future, in_force: day }, i) => {
      const words = future === true ? t('law.later', { name, day: showDate(day) }) : name
      return (
        <span key={id}>
          {i > 0 && ','} {links ? <Link to={lawPaths.text(id)}>{words}</Link> : words}
        </span>
      )
    })
  return (
    <span className={css.marks}>
      {text.future === true && <Chip tone="bad">{t('law.future')}</Chip>}
      {text.replaced_by && (
        <Chip tone={text.replaced === true ? 'bad' : 'wait'}>
          {t(text.replaced === true ? 'law.replaced' : 'law.replacedLater')}
          {others(text.replaced_by)}
        </Chip>
      )}
      {text.amended_by && (
        <Chip tone="wait">
          {t('law.amended')}
          {others(text.amended_by)}
        </Chip>
      )}
      {district && <Chip tone="wait">{t('law.district')}</Chip>}
    </span>
  )
}

const marked = (spans: LawHit['quote']) =>
  spans.map(({ text, marked: isMarked }, i) => (isMarked === true ? <mark key={i}>{text}</mark> : text))

export function Quotation({ hit, links = true, action }: { hit: LawHit; links?: boolean; action?: ReactNode }) {
  const { t } = useWords(lawFirstTexts)
  const { text, clause, clauses } = hit
  const heading = headingOf(hit) || text.title
  return (
    <div className={css.quotation}>
      <div>
        <b lang="vi">{links ? <Link to={lawPaths.text(text.id, hit.part)}>{heading}</Link> : heading}</b>{' '}
        <Marks text={text} district={hit.district} links={links} />
      </div>
      <p lang="vi">
        {hit.lead && [...marked(hit.lead), '\n']}
        {marked(hit.quote)}
      </p>
      <div className={css.source}>
        <small>
          {dotted(
            sourceOf(text, hit.within),
            clause !== undefined && clauses > 1 && t('law.clauseOf', { clause, n: clauses }),
            t('law.inForce', { day: showDate(text.in_force) }),
          )}
        </small>
        {action}
      </div>
    </div>
  )
}
