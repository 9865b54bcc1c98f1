// Days, and how long a delivered form stays. Each time here is by the province's clock.

/** @import { Form } from './store.js' */

export const hourMs = 60 * 60 * 1000
const dayMs = 24 * hourMs
export const yearMs = 365 * dayMs

/** Returns the day in Vietnam, as YYYY-MM-DD. @param {number} ms */
export const dayOf = (ms) => new Date(ms + 7 * hourMs).toISOString().slice(0, 10)

/** @param {string} day */
export const writtenDay = (day) => day.split('-').reverse().join('/')

/** Returns a time in Vietnam, with its day. @param {number} ms @param {number | undefined} nowMs If it is known. */
export function momentOf(ms, nowMs) {
  const time = new Date(ms + 7 * hourMs).toISOString().slice(11, 16).replace(/^0/, '')
  const near = ['hôm qua', 'hôm nay', 'ngày mai'].find((_, i) => nowMs && dayOf(nowMs + (i - 1) * dayMs) === dayOf(ms))
  return `${time} ${near || `ngày ${writtenDay(dayOf(ms))}`}`
}

/** Returns "" unless the text is a day. @param {string} day */
export function dayInWords(day) {
  const [year, month, date] = day.split('-').map(Number)
  return date ? `Ngày ${date} tháng ${month} năm ${year}` : ''
}

/**
 * Returns the days on which a disaster can have happened, and those to offer.
 * @param {number | undefined} heardMs What the province has last said.
 * @param {number | undefined} nowMs If it is known.
 */
export function daysBy(heardMs, nowMs) {
  const offer = (/** @type {string} */ word, /** @type {number} */ back) => {
    const day = dayOf((nowMs || 0) - back * dayMs)
    return { day, text: `${word} ${writtenDay(day).slice(0, 5)}` }
  }
  const offers = nowMs ? ['Hôm nay', 'Hôm qua', 'Hôm kia'].map(offer) : []
  // This page didn't exist before 2026.
  return {
    min: heardMs ? dayOf(heardMs - yearMs) : '2026-01-01',
    max: heardMs ? dayOf(heardMs + yearMs) : '2099-12-31',
    offers,
  }
}

/** Reports whether he has seen a form's outcome more than a week ago. @param {Form} form @param {number} nowMs */
export const isOldNews = ({ seenAt }, nowMs) => seenAt !== undefined && nowMs - seenAt > 7 * dayMs

/** Reports whether it is time for a form's answers to go. @param {Form} form @param {number} nowMs */
export const isOver = (form, nowMs) =>
  form.heldAt !== undefined && (nowMs - form.heldAt.province > 30 * dayMs || isOldNews(form, nowMs))

/** Returns a form without anything that he has typed. @param {Form} form @returns {Form} */
export function emptied(form) {
  const left = { ...form, name: '', stranded: false }
  delete left.content
  if (left.hamlet) left.title = 'Trả lời xã' // The office may yet erase the request's own.
  return left
}
