// What the commune asks or tells the hamlet: its rows on the first page, its words, and how fresh it is.
import { hourMs, momentOf } from './days.js'
import { h, note, row } from './dom.js'
import { stateOf } from './forms.js'
import { isOpen } from './sender.js'
import { isCorrectable } from './store.js'

/** @import { Definition, Form, Slip } from './store.js' */
/** @typedef {{definition: Definition, last: Form | undefined}} Asked With his draft, or else his last answer. */

/** @param {Slip} slip @param {Form[]} forms @returns {Asked[]} */
export const requestsOf = ({ questions = [], hamlet_code: hamlet }, forms) =>
  questions.map((request) => {
    const own = forms.filter((form) => form.kind === request.id && form.hamlet === hamlet)
    return { definition: { ...request, hamlet }, last: own.find(({ state }) => state === 'draft') || own.pop() }
  })

/**
 * Says up to when the province had heard from the office when this phone last looked.
 * @param {Slip} slip
 * @param {number | undefined} nowMs If it is known.
 */
export function freshness({ newsMs }, nowMs) {
  const isFresh = newsMs && nowMs && nowMs - newsMs < 24 * hourMs
  const text = newsMs ? `Tin của xã tới ${momentOf(newsMs, nowMs)}` : 'Chưa rõ xã có tin gì mới'
  return h('small', { className: isFresh ? '' : 'wait' }, text)
}

/** @param {Definition} request @param {number | undefined} nowMs */
const deadlineOf = ({ due_ms: dueMs }, nowMs) =>
  dueMs ? `${nowMs && nowMs > dueMs ? 'Chưa trả lời, quá hạn' : 'Trả lời trước'} ${momentOf(dueMs, nowMs)}` : ''

/**
 * @param {Asked} asked
 * @param {number | undefined} nowMs
 * @param {(to: {screen: 'editor' | 'sent' | 'notice', id?: string, form?: string}) => unknown} go
 */
export function requestRow({ definition, last }, nowMs, go) {
  const { id: form, title, fields } = definition
  const isNotice = fields.length === 0
  const open = () => {
    if (last && isNotice) return go({ screen: 'notice', form })
    if (!last || !isCorrectable(last, [])) return go({ screen: 'editor', form })
    return go({ screen: last.left ? 'sent' : 'editor', id: last.id })
  }
  const done = isNotice ? 'Đã đọc' : 'Đã trả lời'
  let hint = isNotice ? 'Chưa đọc' : deadlineOf(definition, nowMs) || 'Chưa trả lời'
  if (last && last.state === 'draft') hint = 'Đang ghi dở, chưa gửi'
  else if (last) hint = `${done} · ${last.state === 'phone' && !last.refused ? 'Chưa gửi' : stateOf(last)}`
  return row(isNotice ? 'notice' : 'question', title, hint, open, '›', last && last.heldAt ? '' : 'wait')
}

/**
 * Returns who has asked and when, and in which words.
 * @param {Slip} slip
 * @param {Definition} request
 * @param {number | undefined} nowMs
 */
export function askingOf(slip, { id, hamlet, text, asked_ms: askedMs, due_ms: dueMs }, nowMs) {
  const about = [slip.office, askedMs && momentOf(askedMs, nowMs), dueMs && `hạn ${momentOf(dueMs, nowMs)}`]
  return [
    hamlet && hamlet !== slip.hamlet_code
      ? note(`Câu trả lời này là của ${hamlet}.`, 'Nếu tỉnh không nhận, hãy quét mã của thôn đó hoặc gọi đọc cho xã.')
      : !isOpen(slip, id) && note('Xã có thể đã đóng câu hỏi này.', 'Vẫn gửi được, và xã vẫn giữ câu trả lời.'),
    h('p', {}, h('small', {}, about.filter(Boolean).join(' · '))),
    h('p', { className: 'words' }, text),
  ]
}
