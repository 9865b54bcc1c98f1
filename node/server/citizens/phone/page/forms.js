// The screens of the forms that he has saved: their list, and one that has left the phone.
import { choicesOf } from './answers.js'
import { dayOf, writtenDay } from './days.js'
import { h, handler, header, note } from './dom.js'

/** @import { Field, Form } from './store.js' */

/** Reports whether a form only says that he has read a notice. @param {Form} form */
export const isReceipt = ({ content }) => content !== undefined && content.definition.fields.length === 0

/** Reports whether a form has news that the first page tells until he has seen it. @param {Form} form */
export const isNews = (form) =>
  !form.seen && (form.state === 'returned' || Boolean(form.stranded || (form.fate && !isReceipt(form))))

const kindOf = (/** @type {Form} */ { content, title = '' }) => (content ? content.definition.title : title)

/** A form without its answers goes by the day of its delivery. @param {Form} form */
const nameOf = ({ name, heldAt }) => name || `Phiếu tới xã ngày ${heldAt ? writtenDay(dayOf(heldAt.province)) : ''}`

const fates = { late: 'Câu trả lời tới sau khi xã đã đóng câu hỏi.', withdrawn: 'Xã đã thu hồi câu hỏi này.' }

/** @param {Form} form */
export function stateOf(form) {
  const refusal = form.hamlet ? `Tỉnh không nhận trả lời của ${form.hamlet}` : 'Tỉnh không nhận phiếu này'
  const state = {
    draft: '',
    phone: form.refused ? refusal : form.hamlet ? 'Trả lời xã' : kindOf(form),
    province: 'Đã lên tỉnh, xã chưa nhận',
    office: form.takenBack ? 'Xã đã nhận lại, không trả nữa' : 'Xã đã nhận',
    entered: 'Xã đã vào sổ',
    returned: `${kindOf(form) && `${kindOf(form)} · `}Xã trả lại: ${form.reason || ''}`,
  }[form.state]
  return form.fate ? `${state}. ${fates[form.fate]}` : state
}

/** @param {Form} form @param {boolean} hasPhotosToSend @param {() => unknown} open */
export function listRow(form, hasPhotosToSend, open) {
  const { id, state, refused, stranded, corrects } = form
  const className = state === 'returned' || refused || stranded ? 'bad' : state === 'entered' ? 'good' : ''
  const more = [corrects && ' · phiếu sửa', hasPhotosToSend && ' · còn ảnh chưa gửi', stranded && ' · xã chưa có ảnh']
  const name = state === 'phone' ? h('b', {}, nameOf(form)) : nameOf(form)
  const about = h('span', {}, name, h('small', { className }, stateOf(form), ...more))
  return h(
    'button',
    { className: 'row', value: id, onclick: handler(open) },
    about,
    state === 'phone' && h('em', {}, 'Chưa gửi'),
    '›',
  )
}

/** @param {string} label @param {string} value */
const fact = (label, value) => h('div', { className: 'row fact' }, h('span', {}, label), h('b', {}, value))

/** @param {Field} field @param {string} typed */
function written(field, typed) {
  const choice = choicesOf(field).find(({ code }) => code === typed)
  if (field.type === 'date') return writtenDay(typed)
  return choice ? choice.label : field.unit && !field.casualty && /\d$/.test(typed) ? `${typed} ${field.unit}` : typed
}

/** What a form that has left says, and what has become of it. @param {Form} form */
export function sentForm(form) {
  const { content, state, reason = '', heldAt } = form
  const top = [
    header(nameOf(form)),
    state === 'returned'
      ? note('Xã trả lại:', reason)
      : h('p', {}, state === 'phone' && !form.refused ? 'Chưa gửi' : stateOf(form)),
  ]
  if (!content) return [...top, h('p', {}, h('small', {}, `${kindOf(form)}. Máy không còn giữ nội dung phiếu này.`))]
  const { definition, typed, photos, earlier = 0 } = content
  const count = earlier + photos.length
  return [
    ...top,
    ...definition.fields.map((field) => {
      const text = field.name !== definition.name_field && typed[field.name]
      return text && fact(field.label, written(field, text))
    }),
    count > 0 && fact('Ảnh', `${heldAt && !earlier ? 'Xã đã có ' : ''}${count} ảnh`),
  ]
}
