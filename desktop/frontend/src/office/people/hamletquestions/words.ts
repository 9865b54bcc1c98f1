// How a request and its answers read, on the page, in Excel, on paper and in Zalo.
import { useNode } from '../../../base/api/queries'
import { hasProvince } from '../../../base/api/hasProvince'
import { useNow } from '../../../base/api/useNow'
import { showDecimal } from '../../../base/format/number'
import { dotted } from '../../../base/format/text'
import { showMoment, showSince } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import type { Answer, Grid, Question, Row } from './calls'
import { hamletQuestionsTexts } from './texts'
import { hamletQuestionsFirstTexts } from './texts.first'

export const differs = (row: Row) => row.cells.some((cell) => cell.differs)

export const hasGap = (row: Row) => row.cells.some((cell) => cell.value === undefined)

/** With `inFull`, a time has its day, for what is read later. */
export function useGridWords({ request, rows, totals }: Grid, inFull = false) {
  const { t, language } = useWords(hamletQuestionsTexts, hamletQuestionsFirstTexts)
  const now = useNow()
  const node = useNode().data
  const isNotice = request.questions.length === 0
  const when = (ms: number) => (inFull || now === null ? showMoment(ms) : showSince(ms, now))
  const heading = ({ label, unit }: Question) => `${label || t('hamletGrid.erased')}${unit ? ` (${unit})` : ''}`
  const value = ({ kind }: Question, stored: string | undefined) => {
    if (stored === undefined) return '–'
    if (kind === 'yesno') return t(stored === 'true' ? 'hamletGrid.true' : 'hamletGrid.false')
    return kind === 'number' ? showDecimal(Number(stored), language) : stored
  }
  const values = (answer: Answer) => request.questions.map((q) => value(q, answer.values[q.key ?? ''])).join('; ')

  /** An exact sum is a number, so that Excel can calculate with it. */
  const total = (i: number): string | number | undefined => {
    const [kind, { sum = 0, hamlets = 0, at_least: atLeast = false } = {}] = [request.questions[i]?.kind, totals[i]]
    if (hamlets === 0 || kind === 'text') return undefined
    if (kind === 'number' && !atLeast) return sum
    const shown = kind === 'yesno' ? t('hamletGrid.yeses', { n: sum }) : showDecimal(sum, language)
    const count = t('hamletQuestions.count', { answered: hamlets, hamlets: rows.length })
    const isOwnCount = hamlets !== rows.filter(({ answers }) => answers.length > 0).length
    return `${atLeast ? '≥ ' : ''}${shown}${isOwnCount ? ` (${count})` : ''}`
  }

  const state = (row: Row) => {
    const [last, earlier] = [row.answers.at(-1), row.replaced.at(-1)]
    const late = row.answers.some((answer) => answer.late) && t('hamletGrid.late')
    if (differs(row)) return dotted(t('hamletQuestions.differs'), late)
    if (last !== undefined)
      return dotted(
        hasGap(row) && t('hamletGrid.partial'),
        isNotice && !last.officer && t('hamletGrid.read'),
        when(last.received_ms),
        last.officer && t('hamletGrid.typedBy', { officer: last.officer }),
        earlier && values(earlier) !== values(last) && t('hamletGrid.corrected', { values: values(earlier) }),
        late,
      )
    if (row.opened_ms) return t(isNotice ? 'hamletGrid.openedNotice' : 'hamletGrid.opened', { at: when(row.opened_ms) })
    return t(row.obstacle ? `hamletGrid.obstacle.${row.obstacle}` : 'hamletGrid.unopened')
  }

  const news = () => {
    const link = node?.province_link
    if (node === undefined || !hasProvince(node)) return ''
    const isConnected = link?.state === 'connected'
    if (isConnected && !inFull) return t('hamletGrid.news.now')
    const ms = isConnected ? now : link?.since_ms
    return ms ? t('hamletGrid.news.since', { at: when(ms) }) : t('hamletGrid.news.unknown')
  }

  const forZalo = () =>
    [
      node?.commune?.name,
      request.title,
      request.text,
      ...request.questions.map(
        (q, i) => `${i + 1}. ${heading(q)}${q.kind === 'yesno' ? ` (${t('askHamlets.kinds.yesno')})` : ''}`,
      ),
      request.due_ms && t('hamletGrid.due', { at: showMoment(request.due_ms) }),
    ]
      .filter(Boolean)
      .join('\n')

  return { when, heading, value, values, total, state, news, forZalo }
}
