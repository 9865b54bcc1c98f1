// The page of a hamlet's phone: its first visit, its screens, and when it sends.
//
// It has no framework and no bundler, and keeps to JavaScript of 2018, which Chrome 66 and Safari 12 understand.
import { daysBy, emptied, hourMs, isOldNews, isOver } from './days.js'
import { button, h, handler, header, icon, note, reportFailure, row } from './dom.js'
import { editor } from './editor.js'
import { isNews, isReceipt, listRow, sentForm, stateOf } from './forms.js'
import { thumbnail } from './photos.js'
import { askingOf, freshness, requestRow, requestsOf } from './requests.js'
import { alarmOf, isOnItsWay, Sender } from './sender.js'
import { Draft, hex, isCorrectable, Store } from './store.js'

/** @import { Child } from './dom.js' */
/** @import { Clocks, Form, Slip } from './store.js' */
/**
 * @typedef {{screen?: 'editor' | 'alarm' | 'list' | 'sent' | 'notice', id?: string, form?: string}} Place
 *   In the history.
 */

const store = new Store(indexedDB)
const sender = new Sender(store, (path, request) => fetch(path, request), Date.now)
const newId = () => hex(crypto.getRandomValues(new Uint8Array(16)))
const keyIn = (/** @type {string} */ address) => (/#(\d+\.[\w-]{16,64})$/.exec(address.trim()) || [])[1]

const agent = navigator.userAgent
const isApple = /iPhone|iPad/.test(agent) || (/Macintosh/.test(agent) && navigator.maxTouchPoints > 1)
const isIcon = matchMedia('(display-mode: standalone)').matches || Reflect.get(navigator, 'standalone') === true
/** Such a browser has its own storage, which it may clear, and no icon leads back to it. */
const isInChat = /Zalo|FBAN|FBAV|FB_IAB|Messenger|Instagram|Viber|TikTok|musical_ly|; wv\)(?!.*Browser)/i.test(agent)

let opensOffline = false
/** Whether the browser has promised to keep the storage. */
let isLasting = false
/** The day of the last household's damage, and when he saved it. */
let sitting = { day: '', atMs: 0 }
/** @type {(Event & {prompt: () => Promise<unknown>}) | undefined} */
let installOffer
/** Counts the calls of draw, so that only the last one shows its screen. */
let drawings = 0
/** @type {Place | undefined} */
let editing

function place() {
  /** @type {unknown} */
  const state = history.state
  return /** @type {Place} */ (state || {})
}

/** @param {Place} to */
function go(to, replace = false) {
  history[replace ? 'replaceState' : 'pushState'](to, '')
  return arrive()
}

function arrive() {
  editing = undefined
  scrollTo(0, 0)
  return draw()
}

/** Leaves a screen that looks the same alone, so that it keeps its focus and a tap isn't lost. @param {Child[]} parts */
function show(parts, always = false) {
  const [old, main] = [document.querySelector('main'), h('main', {}, ...parts)]
  if (old && (always || !old.isEqualNode(main))) old.replaceWith(main)
}

/** @param {Child[]} parts */
const middle = (...parts) => h('div', { className: 'middle' }, ...parts)
const mark = () => h('img', { src: 'icon.png', alt: '', className: 'mark' })

/** @param {Slip} slip @param {string} text */
const callLink = ({ phone }, text, className = '') =>
  phone && h('a', { href: `tel:${phone.replace(/[^\d+]/g, '')}`, className: `button ${className}` }, `${text} ${phone}`)

const copyButton = () =>
  button('Sao chép đường dẫn', () =>
    new Promise((resolve) => resolve(navigator.clipboard.writeText(location.href))).then(
      () => alert('Đã sao chép.'),
      () => prompt('Hãy sao chép đường dẫn này:', location.href),
    ),
  )

function leaveChatScreen() {
  const browser = isApple ? 'Safari' : 'Chrome'
  const href = `${location.href.replace(/^\w+/, 'intent')}#Intent;scheme=${location.protocol.slice(0, -1)};package=com.android.chrome;end`
  return [
    middle(
      mark(),
      h('h1', {}, `Hãy mở bằng ${browser}`),
      h('p', {}, 'Mở trong Zalo hay Facebook thì phiếu có thể bị mất.'),
      h('p', {}, 'Bấm dấu ', h('b', {}, '⋯'), ' ở góc màn hình, rồi chọn ', h('b', {}, 'Mở bằng trình duyệt'), '.'),
    ),
    h('footer', {}, !isApple && h('a', { href, className: 'button go' }, 'Mở bằng Chrome'), copyButton()),
  ]
}

/** @param {Slip} slip */
function iconScreen(slip) {
  const close = () => store.run((t) => t.set({ welcomed: true })).then(draw)
  const offer = installOffer
  const how = isApple
    ? 'Bấm nút Chia sẻ, chọn “Thêm vào MH chính”, rồi mở biểu tượng đó ngay khi còn mạng. ' +
      'Từ đó chỉ ghi phiếu trong biểu tượng. Phiếu đã ghi ở đây vẫn phải gửi từ đây.'
    : 'Bấm dấu ⋮ ở góc trên, rồi chọn “Thêm vào màn hình chính”.'
  return [
    middle(
      mark(),
      h('h1', {}, slip.hamlet),
      h('p', {}, 'Thêm biểu tượng này vào màn hình chính để mở được cả khi mất mạng.'),
      !offer && h('p', {}, h('b', {}, how)),
    ),
    h(
      'footer',
      {},
      offer && button('Thêm vào màn hình chính', () => offer.prompt().then(close, close), 'go'),
      isApple && h('small', {}, 'Đã có biểu tượng? Sao chép đường dẫn, mở biểu tượng và bấm “Dán mã mới”.'),
      isApple && copyButton(),
      button('Tiếp tục', close),
    ),
  ]
}

/** An iPhone opens a scanned slip in Safari, whose storage the icon doesn't share. */
const pasteButton = () =>
  isApple &&
  isIcon &&
  button('Dán mã mới', () => takeSlip(keyIn(prompt('Dán đường dẫn của mã QR mới:') || '')), 'quiet')

/** @param {string} code @param {string} which */
function slipNote(code, which) {
  if (code === 'withdrawn')
    return note(`${which} đã bị thu hồi.`, 'Hãy xin xã mã mới rồi quét. Phiếu chưa gửi vẫn còn.', 'bad')
  return (
    code === 'unknown_slip' &&
    note(
      `Tỉnh chưa biết ${which.toLowerCase().replace('qr', 'QR')}.`,
      'Máy sẽ tự thử lại. Nếu chờ lâu, hãy gọi cho xã.',
    )
  )
}

/** @param {boolean} isScanned */
function waitingScreen(isScanned) {
  const trouble = slipNote(sender.scanTrouble, 'Mã QR này')
  const text = isScanned ? 'Lần đầu cần có mạng. Đang lấy mẫu phiếu…' : 'Hãy quét mã QR mà xã đã phát cho thôn.'
  return [middle(mark(), h('h1', {}, 'Phiếu thôn'), trouble || h('p', {}, text)), pasteButton()]
}

/** @param {Slip} old @param {Slip} scanned @param {Form[]} forms */
function foreignScreen(old, scanned, forms) {
  const settle = (/** @type {Slip | undefined} */ slip) => () => sender.settleScan(slip).then(send).then(draw)
  const count = forms.filter(({ heldAt }) => !heldAt).length
  const question = `Máy còn ${count} phiếu của ${old.hamlet}. Nếu đổi, phiếu chưa gửi sẽ thành phiếu của ${scanned.hamlet}.`
  const hasAnswers = forms.some(({ heldAt, hamlet }) => hamlet && !heldAt)
  return [
    middle(h('h1', {}, `Mã QR này của ${scanned.hamlet}`), h('small', {}, scanned.office), h('p', {}, question)),
    hasAnswers && note(`Riêng câu trả lời cho xã vẫn là của ${old.hamlet}.`, 'Mã của thôn khác không gửi được nó.'),
    h(
      'footer',
      {},
      button(`Giữ ${old.hamlet}`, settle(undefined), 'go'),
      button(`Đổi sang ${scanned.hamlet}`, settle(scanned)),
    ),
  ]
}

/** @param {Form[]} forms */
function sendingNotes(forms) {
  const unsent = forms.filter(({ state }) => state === 'phone').length
  const photos = forms.filter(({ id }) => (sender.wanted.get(id) || []).length > 0).length
  const isBusy = sender.trouble === 'slow_down' || sender.trouble === 'later'
  const advice = isBusy
    ? 'Tỉnh đang bận. Máy sẽ tự gửi lại.'
    : sender.trouble
      ? 'Khi có mạng, hãy mở lại đây.'
      : 'Đang gửi, hãy để trang mở.'
  const stopped = slipNote(sender.trouble, 'Mã QR của máy này')
  const isRefused = forms.some(({ refused }) => refused) && !sender.trouble
  return [
    stopped,
    sender.trouble === 'full' && note('Máy hết chỗ nên chưa gửi được.', 'Hãy xóa bớt ảnh hoặc video trong máy.', 'bad'),
    slipNote(sender.scanTrouble, 'Mã QR vừa quét'),
    unsent > 0 &&
      note(`${unsent} phiếu chưa gửi.`, !stopped && (isRefused ? 'Có phiếu tỉnh không nhận. Hãy gọi cho xã.' : advice)),
    unsent === 0 && photos > 0 && note(`${photos} phiếu còn ảnh chưa gửi.`, !stopped && advice),
    sender.photosWait && note('Tỉnh tạm chưa nhận thêm ảnh.', 'Ảnh vẫn còn trong máy và sẽ gửi sau.'),
  ]
}

const offerIcon = () => store.run((t) => t.set({ welcomed: false })).then(draw)

/**
 * Notes that he has seen some outcomes. Their week begins when the province next tells the time.
 * @param {Form[]} forms
 */
async function see(forms) {
  const ids = forms.filter(({ seen }) => !seen).map(({ id }) => id)
  if (ids.length === 0) return
  await store.run((t) => t.see(ids))
  void send()
  await draw()
}

/** @param {Form[]} forms @param {string} title @param {string} text */
const newsNote = (forms, title, text) =>
  forms.length > 0 &&
  note(
    title,
    h(
      'div',
      {},
      text,
      button('Đã biết', () => see(forms)),
    ),
  )

/**
 * @param {Slip} slip
 * @param {Form[]} forms
 * @param {Form[]} saved Those that the list shows.
 * @param {number | undefined} nowMs If it is known.
 */
function homeScreen(slip, forms, saved, nowMs) {
  const alarms = Array.from(new Set(saved.map(alarmOf).filter(Boolean))).join('; ')
  const returned = saved.filter((form) => isNews(form) && !form.stranded && !form.fate)
  const stranded = saved.filter((form) => isNews(form) && form.stranded)
  const keepAdvice = isIcon ? 'Hãy gửi sớm, và đừng để máy hết chỗ.' : button('Thêm biểu tượng để giữ phiếu', offerIcon)
  const kindOf = (/** @type {string} */ id) => (id === 'danger' || id === 'damage' ? id : 'register')
  const formRows = (/** @type {boolean} */ isDanger) =>
    slip.forms
      .filter(({ id }) => (id === 'danger') === isDanger)
      .map(({ id, title, hint }) => row(kindOf(id), title, hint, () => go({ screen: 'editor', form: id })))
  const requests = requestsOf(slip, forms)
  return [
    h('header', {}, mark(), h('div', {}, h('h1', {}, slip.hamlet), freshness(slip, nowMs))),
    alarms && note('Hãy gọi ngay cho xã.', `Xã chưa nhận được: ${alarms}.`, 'bad'),
    ...sendingNotes(forms),
    !isLasting && forms.some(({ heldAt }) => !heldAt) && note('Máy có thể tự xóa phiếu đang chờ.', keepAdvice),
    newsNote(returned, `Xã trả lại ${returned.length} phiếu.`, 'Hãy mở “Phiếu đã ghi” để xem lý do.'),
    newsNote(stranded, `${stranded.length} phiếu có ảnh không gửi được nữa.`, 'Ảnh còn trong “Phiếu đã ghi” một tuần.'),
    ...saved.map((form) => form.fate && isNews(form) && newsNote([form], form.name, stateOf(form))),
    !opensOffline && note('Chưa mở được khi mất mạng.', 'Hãy để trang mở thêm một lúc ở nơi có mạng.'),
    ...forms.map(
      ({ id, state, name }) =>
        state === 'draft' &&
        !requests.some(({ last }) => last && last.id === id) &&
        row('draft', name, 'Đang ghi dở, chưa gửi', () => go({ screen: 'editor', id })),
    ),
    ...formRows(true),
    ...requests.map((request) => requestRow(request, nowMs, go)),
    slip.more
      ? note(`Xã còn ${slip.more} tin khác chưa hiện ở đây.`, 'Hãy gọi hỏi xã.')
      : requests.length > 0 && h('hr'),
    ...formRows(false),
    row('list', 'Phiếu đã ghi', '', () => go({ screen: 'list' }), `${saved.length} ›`),
    !isIcon && row('phone', 'Thêm vào màn hình chính', '', offerIcon),
    pasteButton(),
    h('p', {}, h('small', {}, 'Khiếu nại, tố cáo cán bộ: hãy đến gặp trực tiếp, đừng ghi ở đây.')),
    h('footer', {}, alarms ? callLink(slip, 'Gọi ngay', 'go urgent') : callLink(slip, 'Gọi xã:')),
  ]
}

/** @param {Slip} slip @param {Form | undefined} form @param {string} kind */
function alarmScreen(slip, form, kind) {
  const alarm = form && alarmOf(form)
  const where = form && form.state === 'province' ? 'đã lên tỉnh, nhưng chưa tới xã.' : 'đã lưu trong máy này.'
  const hasNext = kind === 'damage' && slip.forms.some(({ id }) => id === kind)
  return [
    alarm
      ? middle(
          h('div', { className: 'bad' }, icon('danger'), h('h1', {}, 'Xã chưa nhận được')),
          h('p', {}, kind === 'danger' ? 'Phiếu ' : 'Phiếu có ', h('b', {}, alarm), ` ${where}`),
          !slip.phone && h('b', {}, 'Hãy gọi ngay cho xã.'),
        )
      : middle(
          h('div', { className: 'good' }, icon('list'), h('h1', {}, 'Phiếu đã tới xã')),
          h('p', {}, 'Có thể chưa ai đọc. Việc gấp thì vẫn nên gọi.'),
        ),
    h(
      'footer',
      {},
      callLink(slip, 'Gọi ngay', alarm ? 'go urgent' : ''),
      hasNext && button('Ghi hộ tiếp theo', () => go({ screen: 'editor', form: kind }, true)),
      button('Về trang đầu', () => history.back(), hasNext ? 'quiet' : ''),
    ),
  ]
}

/**
 * Returns the saved forms that he sees, the newest first. A correction stands for its form.
 * @param {Form[]} forms
 * @param {number} nowMs
 */
function listed(forms, nowMs) {
  const corrected = new Set(forms.map(({ corrects }) => corrects))
  const isCurrent = (/** @type {Form} */ form) =>
    !isOver(form, nowMs) || ((form.state === 'returned' || form.takenBack) && !isOldNews(form, nowMs))
  return forms
    .filter((form) => !(form.heldAt && isReceipt(form)))
    .filter((form) => form.state !== 'draft' && (form.stranded || !corrected.has(form.id)) && isCurrent(form))
    .reverse()
}

/** @param {Form[]} forms @param {Form[]} saved */
function listScreen(forms, saved) {
  const rowOf = (/** @type {Form} */ form) =>
    listRow(form, (sender.wanted.get(form.id) || []).length > 0, () =>
      go({ screen: form.left ? 'sent' : 'editor', id: form.id }),
    )
  const rule = 'Phiếu đã tới xã hiện ở đây nhiều nhất 30 ngày, hoặc một tuần sau khi xem kết quả.'
  return [
    header('Phiếu đã ghi'),
    ...sendingNotes(forms),
    ...[...saved.filter(isOnItsWay), ...saved.filter((form) => !isOnItsWay(form))].map(rowOf),
    h('p', {}, h('small', {}, saved.length > 0 ? rule : 'Chưa có phiếu nào.')),
    h('footer', {}, button('Gửi ngay', send)),
  ]
}

/** @param {Slip} slip @param {Form} form */
async function sentScreen(slip, form) {
  const { id } = form
  const pictures = form.stranded ? await store.run((t) => t.pictures(id)) : []
  const drop = async () => {
    if (!confirm('Xóa ảnh khỏi máy? Xã chưa có ảnh này.')) return
    await store.run((t) => t.setPictures(id, []))
    await sender.change(id, { stranded: false }).then(draw)
  }
  const correct = button(form.content ? 'Sửa và gửi lại' : 'Ghi lại', () => go({ screen: 'editor', id }, true), 'go')
  return [
    ...sentForm(form),
    form.stranded &&
      note(
        'Xã không nhận ảnh của phiếu này qua mạng nữa.',
        'Hãy hỏi xã có cần xem không. Ảnh sẽ tự xóa trong một tuần.',
      ),
    ...pictures.map((picture) => h('p', { className: 'photo' }, thumbnail(picture))),
    h(
      'footer',
      {},
      form.stranded && button('Xóa ảnh', drop),
      isCorrectable(form, slip.forms) ? correct : callLink(slip, 'Gọi xã:'),
    ),
  ]
}

/** @param {Slip} slip @param {Place} at @param {Clocks | undefined} clocks */
async function openEditor(slip, at, clocks) {
  editing = at
  const offered = [...slip.forms, ...requestsOf(slip, []).map(({ definition }) => definition)]
  const definition = offered.find(({ id }) => id === at.form)
  const draft = at.id
    ? await Draft.open(store, newId, at.id, slip.forms)
    : definition && new Draft(store, newId, definition)
  if (editing !== at) return
  if (!draft) return go({}, true)
  const { typed, corrects, replaces } = draft.content
  if (at.form === 'damage' && Math.abs(Date.now() - sitting.atMs) < 3 * hourMs) typed.Ngay = sitting.day
  // A phone may close the page while its camera is open. The history then leads back to this draft. WebKit throws
  // after 100 changes of the history in 30 seconds, so only a new ID is noted.
  const kept = () =>
    editing === at && place().id !== draft.id && history.replaceState({ screen: 'editor', id: draft.id }, '')
  const saved = (/** @type {string} */ alarm) => {
    // The second half of a double tap would land on the next screen's button.
    document.body.classList.add('settling')
    setTimeout(() => document.body.classList.remove('settling'), 500)
    if (typed.Ngay && !corrects && !replaces) sitting = { day: typed.Ngay, atMs: Date.now() }
    askToPersist()
    void send()
    if (editing !== at) return draw()
    return alarm ? go({ screen: 'alarm', id: draft.id, form: draft.content.definition.id }, true) : history.back()
  }
  const [{ id: form, hamlet }, nowMs] = [draft.content.definition, sender.timeBy(clocks)]
  const asking = hamlet ? askingOf(slip, draft.content.definition, nowMs) : undefined
  show(editor(draft, { kept, saved }, Date.now, daysBy(clocks && clocks.province, nowMs), asking), true)
  if (!hamlet || corrects || replaces) return
  await store.run((t) => t.noteOpened({ form, hamlet, atMs: nowMs || 0 }))
  void send()
}

/** @returns {Promise<void>} */
async function draw() {
  const drawing = ++drawings
  const [stored, { slip, scanned, welcomed, clocks }] = await store.run((t) => Promise.all([t.forms(), t.settings()]))
  if (editing || drawing !== drawings) return
  const at = place()
  // Without a signal, answers whose time seems to be over are only hidden, since the phone's clock may be wrong.
  const knownMs = sender.timeBy(clocks)
  const nowMs = knownMs || (clocks ? clocks.province : 0)
  const forms = stored.map((form) => (isOver(form, nowMs) ? emptied(form) : form))
  if (!slip) return show(waitingScreen(Boolean(scanned)))
  // What an iPhone adds to its home screen is this address, and the icon begins with an empty storage.
  const hash = `#${scanned || slip.key}`
  if (isApple && !isIcon && location.hash !== hash) history.replaceState(at, '', hash)
  if (at.screen === 'editor') return openEditor(slip, at, clocks)
  const chosen = forms.find(({ id }) => id === at.id)
  if (at.screen === 'alarm') return show(alarmScreen(slip, chosen, at.form || ''))
  if (at.screen === 'sent' && chosen) {
    const parts = await sentScreen(slip, chosen)
    if (drawing !== drawings) return
    show(parts)
    return see(document.hidden ? [] : [chosen].filter(isNews))
  }
  const notice = at.screen === 'notice' && (slip.questions || []).find(({ id }) => id === at.form)
  if (notice) return show([header(notice.title), ...askingOf(slip, notice, knownMs)])
  if (sender.foreign) return show(foreignScreen(slip, sender.foreign, forms))
  if (!welcomed && !isIcon) return show(iconScreen(slip))
  const saved = listed(forms, nowMs)
  if (at.screen !== 'list') return show(homeScreen(slip, forms, saved, knownMs))
  show(listScreen(forms, saved))
  if (!document.hidden) await see(saved.filter((form) => !isNews(form) && (form.state === 'entered' || form.takenBack)))
}

let [timer, isSending, isAskedAgain] = [0, false, false]

/** Sends now, and then again by itself while the page is open. */
async function send() {
  isAskedAgain = isSending
  if (isSending) return
  isSending = true
  clearTimeout(timer)
  if (!opensOffline) keepPage()
  const waitMs = await sender.run(draw)
  isSending = false
  timer = window.setTimeout(() => void send(), isAskedAgain ? 0 : waitMs)
  await draw().catch(reportFailure)
}

/** Installs the service worker. Until that has worked, the first page says so, and each attempt to send tries again. */
function keepPage() {
  if (!('serviceWorker' in navigator)) return
  navigator.serviceWorker.register('sw.js').catch(() => undefined)
  void navigator.serviceWorker.ready.then(() => {
    opensOffline = true
    handler(draw)()
  })
}

/** Browsers mostly refuse this in a tab, and grant it to an icon. */
function askToPersist() {
  if (!('storage' in navigator && 'persist' in navigator.storage)) return
  const learn = (/** @type {boolean} */ isGranted) => {
    isLasting = isGranted
    handler(draw)()
  }
  navigator.storage.persist().then(learn, () => learn(false))
}

/** @param {string | undefined} key */
async function takeSlip(key) {
  await store.run(async (t) => {
    const { slip } = await t.settings()
    if (key) await t.set({ scanned: slip && slip.key === key ? undefined : key })
    if (key && slip && slip.key !== key && isApple) await t.set({ welcomed: false })
  })
  if (!isApple) history.replaceState(history.state, '', location.pathname)
  if (key) Object.assign(sender, { scanTrouble: '', foreign: undefined })
  void send()
  await draw()
}

async function start() {
  if (isInChat) return show(leaveChatScreen())
  // With a manifest, an iPhone's icon would open its start_url, without the slip.
  if (!isApple) document.head.append(h('link', { rel: 'manifest', href: 'manifest.json' }))
  addEventListener('beforeinstallprompt', (event) => {
    event.preventDefault()
    installOffer = /** @type {typeof installOffer} */ (event)
    handler(draw)()
  })
  addEventListener('popstate', handler(arrive))
  addEventListener(
    'hashchange',
    handler(() => takeSlip(keyIn(location.href))),
  )
  addEventListener('appinstalled', askToPersist)
  addEventListener('online', handler(send))
  document.addEventListener(
    'visibilitychange',
    handler(() => document.hidden || send()),
  )
  askToPersist()
  // An iPhone's icon opens with its first slip for ever.
  const isStale = isApple && isIcon && (await store.run((t) => t.settings())).slip
  await takeSlip(isStale ? undefined : keyIn(location.href))
}

handler(start)()
