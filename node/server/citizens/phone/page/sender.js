// Sends the forms and answers, and learns their states. All progress is kept, so a link that lasts for one request is
// enough.
import { dayOf, emptied, hourMs, isOver, yearMs } from './days.js'

/** @import { Clocks, Form, Opening, Slip, Store } from './store.js' */
/**
 * @typedef {{sha256: string, offset: number}} Wanted
 * @typedef {{id: string, state: Form['state'] | 'unknown', reason?: string, held: boolean, wanted?: Wanted[],
 *   erased?: boolean, missed?: boolean, foreign?: boolean, fate?: Form['fate']}} Status
 */

/** A request and its answer stay within about a second at 40 kbit/s. */
const [idsPerRequest, smallestPiece, largestPiece] = [25, 2000, 16000]

/** An answer other than success. */
class Refusal extends Error {
  /** @param {Response} response @param {{error?: string, offset?: number}} body */
  constructor(response, body) {
    super(`the province has answered ${response.status}`)
    this.status = response.status
    this.code = body.error || ''
    this.offset = body.offset
    this.waitMs = Math.min(600, Number(response.headers.get('Retry-After')) || 0) * 1000
  }
}

/** Returns the refusal if it concerns only what was sent, and throws the error if it would stop anything else too. */
function ownRefusal(/** @type {unknown} */ error) {
  // A member of 1.3.0 answers a correction or an opening with 405.
  if (error instanceof Refusal && [400, 403, 405, 409, 413, 500, 507].includes(error.status)) return error
  throw error
}

/** Reports whether the office doesn't have a saved form yet. @param {Form} form */
export const isOnItsWay = ({ state }) => state === 'phone' || state === 'province'

/** Returns why he must telephone about a form, or ''. @param {Form} form */
export const alarmOf = (form) => (isOnItsWay(form) && form.content && form.content.alarm) || ''

/** Reports whether a slip shows a request. @param {Slip} slip @param {string | undefined} id */
export const isOpen = ({ questions = [] }, id) => questions.some((request) => request.id === id)

export class Sender {
  /**
   * @param {Store} store
   * @param {(path: string, request: RequestInit) => Promise<Response>} fetch
   * @param {() => number} now The phone's clock, which may say anything.
   */
  constructor(store, fetch, now) {
    this.store = store
    this.fetch = fetch
    this.now = now
    /** Why the last attempt has failed: an error's code, 'full' for the phone's own disk, or 'link'. */
    this.trouble = ''
    /** The error's code for the slip that was scanned last. */
    this.scanTrouble = ''
    /** @type {Slip | undefined} A slip of another hamlet, which waits for his consent. */
    this.foreign = undefined
    this.photosWait = false
    /** Whether the province has told the time since the page was opened. */
    this.hasTime = false
    this.piece = 2 * smallestPiece
    this.failures = 0
    this.idlePasses = 0
    /** @type {Set<string>} What this pass has done. A broken link doesn't begin a new pass. */
    this.done = new Set()
    /** @type {Map<string, Wanted[]>} The photos that the province lacks, by form. */
    this.wanted = new Map()
    /** @type {Set<string>} Forms that the province has just said it doesn't know. */
    this.unknown = new Set()
    /** @type {Set<string>} Entered forms that it has asked about. An office rarely undoes that, so they rest. */
    this.entered = new Set()
  }

  /**
   * Works until nothing is left or a request fails. Returns the milliseconds until the next attempt.
   * @param {() => unknown} progressed
   */
  async run(progressed) {
    try {
      while (await this.step()) {
        this.failures = 0
        this.trouble = ''
        await progressed()
      }
      this.done.clear()
      return Math.min(120000, 2000 * 1.5 ** this.idlePasses++)
    } catch (error) {
      this.unknown.clear()
      if (error instanceof Refusal) this.done.clear()
      const isFull = error instanceof DOMException && error.name === 'QuotaExceededError'
      this.trouble = (error instanceof Refusal && error.code) || (isFull ? 'full' : 'link')
      return Math.max(error instanceof Refusal ? error.waitMs : 0, Math.min(30000, 500 * 1.5 ** this.failures++))
    }
  }

  /**
   * Returns the province's time now, unless the phone's clock can't be trusted to tell how much has passed. A clock
   * that was wrong may have begun again since the page was last open.
   * @param {Clocks | undefined} clocks
   */
  timeBy(clocks) {
    if (!clocks || !(this.hasTime || Math.abs(clocks.phone - clocks.province) < hourMs)) return undefined
    const passed = this.now() - clocks.phone
    return passed > -hourMs && passed < yearMs ? clocks.province + passed : undefined
  }

  /** Makes the most urgent request, and returns false if there is none. It looks again each time, for new forms. */
  async step() {
    const [all, settings] = await this.store.run((t) => Promise.all([t.forms(), t.settings()]))
    const { slip, scanned, opened = [], askedTo = 0 } = settings
    if (scanned && !this.done.has(scanned)) return this.checkScanned(scanned)
    if (!slip) return false
    const saved = all.filter(({ state }) => state !== 'draft')
    const forms = [...saved.filter(alarmOf), ...saved.filter((form) => !alarmOf(form))]
    const unsent = forms.filter(({ id, state }) => (state === 'phone' || this.unknown.has(id)) && !this.done.has(id))
    // Asking first shows that the link is up, so a form stays open to correction while there is no signal.
    const [first] = unsent
    if (first) return this.unknown.has(first.id) ? this.sendText(slip, first.id) : this.askStates(slip, unsent)
    // Nothing more becomes of an answer that the office holds, until its request leaves the slip.
    const mayChange = (/** @type {Form} */ { id, kind, hamlet, etag }) =>
      hamlet ? etag !== slip.etag && !isOpen(slip, kind) : !this.entered.has(id)
    const unasked = forms.filter((form) => (!form.heldAt || (form.name && mayChange(form))) && !this.done.has(form.id))
    if (unasked.length > 0) return this.askStates(slip, unasked)
    if (!this.done.has('slip')) return this.renew(slip)
    const opening = opened.find(({ form, sentAt }) => !this.done.has(form) && sentAt !== (slip.newsMs || 0))
    if (opening) return this.sendOpening(slip, opening)
    for (const { id } of forms) {
      const [photo] = this.wanted.get(id) || []
      if (photo) return this.sendPiece(slip, id, photo)
    }
    const resting = saved.filter(({ id, hamlet }) => !hamlet && !this.done.has(id)).reverse()
    if (this.done.has('resting') || (resting.length === 0 && this.done.has('time'))) return false
    // Old forms take turns, so a return arrives however late, and a pass costs the same however many there are.
    const turns = [
      ...resting.filter(({ order }) => order < askedTo),
      ...resting.filter(({ order }) => order >= askedTo),
    ]
    const asked = turns.slice(0, this.failures > 0 ? idsPerRequest : 4 * idsPerRequest)
    await this.askStates(slip, asked, asked.length)
    const last = asked.pop()
    if (last) await this.store.run((t) => t.set({ askedTo: last.order }))
    this.done.add('resting')
    return true
  }

  /**
   * @template T
   * @param {string} key
   * @param {string} path
   * @param {{method: string, body?: string | ArrayBuffer, headers?: Record<string, string>}} request
   * @returns {Promise<{body: T, response: Response}>}
   */
  async call(key, path, request) {
    const limit = new AbortController()
    const timer = setTimeout(() => limit.abort(), 20000)
    try {
      const type = typeof request.body === 'string' ? 'application/json' : 'application/octet-stream'
      const headers = { 'X-Slip': key, 'Content-Type': type, ...request.headers }
      const response = await this.fetch(path, { ...request, headers, cache: 'no-store', signal: limit.signal })
      // A network's own page in place of the answer fails here, as a broken link does.
      /** @type {unknown} */
      const body = await (response.ok ? response.json() : response.json().catch(() => ({})))
      if (response.ok || response.status === 304) return { body: /** @type {T} */ (body), response }
      const refusal = new Refusal(response, /** @type {object} */ (body))
      // A lost phone's slip is withdrawn, and its answers must still go.
      const toldMs = Date.parse(response.headers.get('Date') || '')
      if (refusal.code && toldMs) await this.forgetOld(toldMs)
      throw refusal
    } finally {
      clearTimeout(timer)
    }
  }

  /**
   * Returns what a slip offers. A member of 1.3.0 says nothing of requests, so the known ones stay, with their date.
   * @param {string} key
   * @param {Slip} [known]
   * @returns {Promise<Slip>}
   */
  async fetchSlip(key, known) {
    const etag = known ? known.etag : ''
    /** @type {{body: Slip, response: Response}} */
    const { body, response } = await this.call(key, 'slip', {
      method: 'GET',
      headers: etag ? { 'If-None-Match': etag } : {},
    })
    const news = response.headers.get('X-News')
    const slip = { ...known, ...body, key, etag: response.ok ? response.headers.get('ETag') || '' : etag }
    return news ? { ...slip, newsMs: Number(news) } : slip
  }

  /** @param {Slip} known */
  async renew(known) {
    const slip = await this.fetchSlip(known.key, known)
    await this.store.run(async (t) => {
      const present = (await t.settings()).slip
      if (present && present.key === slip.key) await t.set({ slip })
    })
    this.done.add('slip')
    return true
  }

  /**
   * It is sent twice, the second time once the office has been heard from, since a restore may have lost it before the
   * office got it. A refused one is tried again while its request is open.
   * @param {Slip} slip
   * @param {Opening} opening
   */
  async sendOpening(slip, opening) {
    const { form, hamlet, atMs, sentAt } = opening
    const isOurs = hamlet === slip.hamlet_code
    /** @type {Opening[]} */
    let kept = isOurs && sentAt === undefined ? [{ ...opening, sentAt: slip.newsMs || 0 }] : []
    try {
      if (isOurs) await this.call(slip.key, `openings/${form}?at=${atMs}`, { method: 'PUT' })
    } catch (error) {
      ownRefusal(error)
      this.done.add(form)
      kept = isOpen(slip, form) ? [opening] : []
    }
    await this.store.run(async (t) => {
      const { opened = [] } = await t.settings()
      await t.set({ opened: [...opened.filter((one) => one.form !== form || one.hamlet !== hamlet), ...kept] })
    })
    return true
  }

  /** A scanned slip replaces the present one only once the province has confirmed it. @param {string} key */
  async checkScanned(key) {
    try {
      const slip = await this.fetchSlip(key)
      const [forms, { slip: old }] = await this.store.run((t) => Promise.all([t.forms(), t.settings()]))
      const isForeign = old && (slip.commune !== old.commune || slip.hamlet_code !== old.hamlet_code)
      this.scanTrouble = ''
      this.foreign = isForeign && forms.some(({ heldAt }) => !heldAt) ? slip : undefined
      if (!this.foreign) await this.settleScan(slip)
    } catch (error) {
      if (!(error instanceof Refusal) || !['unknown_slip', 'withdrawn'].includes(error.code)) throw error
      this.scanTrouble = error.code
      if (error.code === 'withdrawn') await this.settleScan(undefined)
    }
    this.done.add(key)
    return true
  }

  /** Goes on with the scanned slip, or without one with the present slip. @param {Slip | undefined} slip */
  async settleScan(slip) {
    await this.store.run((t) => t.set(slip ? { slip, scanned: undefined } : { scanned: undefined }))
    this.foreign = undefined
    this.done.clear()
    if (slip) this.done.add('slip')
  }

  /** @param {Slip} slip @param {Form[]} forms */
  async askStates(slip, forms, most = idsPerRequest) {
    const ids = forms.slice(0, most).map(({ id }) => id)
    // A day's first look asks whether the office has erased a request whose words only this phone still has.
    const quoted = await this.store.run(async (t) => {
      const { clocks } = await t.settings()
      return clocks && dayOf(clocks.phone) === dayOf(this.now()) ? [] : t.quotedRequests()
    })
    const requests = quoted.filter((id) => !isOpen(slip, id)).slice(-4 * idsPerRequest)
    const asked = JSON.stringify(requests.length > 0 ? { ids, requests } : { ids })
    /** @type {{body: {now_ms: number, forms: Status[], erased?: string[]}}} */
    const { body } = await this.call(slip.key, 'status', { method: 'POST', body: asked })
    const { erased } = body
    if (erased) await this.store.run((t) => t.eraseWordsOf(erased))
    await this.note(body.forms, body.now_ms, slip.etag)
    await this.forgetOld(body.now_ms)
    this.done.add('time')
    for (const id of ids) if (!this.unknown.has(id)) this.done.add(id)
    return true
  }

  /** @param {Slip} slip @param {string} id */
  async sendText({ key }, id) {
    const form = await this.change(id, { left: true })
    try {
      if (!form || !form.content || !form.content.body) return true
      const path = form.corrects ? `forms/${id}/corrects/${form.corrects}` : `forms/${id}`
      /** @type {{body: Status}} */
      const { body } = await this.call(key, path, { method: 'PUT', body: JSON.stringify(form.content.body) })
      await this.note([{ ...body, held: false }], 0) // Only a status has the time that `held` needs.
    } catch (error) {
      // An earlier attempt may have arrived all the same.
      const isFinal = [400, 413].includes(ownRefusal(error).status) && form && !form.left
      await this.change(id, { refused: true, left: !isFinal })
    } finally {
      this.unknown.delete(id)
    }
    this.done.add(id)
    return true
  }

  /** Changes a form, unless it has been deleted, and returns it. @param {string} id @param {Partial<Form>} change */
  change(id, change) {
    return this.store.run(async (t) => {
      const form = await t.form(id)
      if (form) t.put({ ...form, ...change })
      return form
    })
  }

  /** @param {Status[]} statuses @param {number} provinceMs @param {string} etag The slip's. */
  note(statuses, provinceMs, etag = '') {
    return this.store.run(async (t) => {
      await t.eraseDraftsOf(statuses.filter(({ held, erased }) => held && erased).map(({ id }) => id))
      for (const { id, state, reason = '', held, wanted, erased, missed, foreign = false, fate } of statuses) {
        const form = await t.form(id)
        if (!form) continue
        const [before, was] = [JSON.stringify(form), { ...form }]
        this.wanted.set(id, (!form.heldAt && !held && wanted) || [])
        if (state === 'unknown' && !form.heldAt) this.unknown.add(id)
        else this.unknown.delete(id)
        // A province that was restored from a backup knows less, but the office still has what it had.
        if (state === 'unknown' || state === 'province') {
          if (isOnItsWay(form)) form.state = state === 'unknown' ? 'phone' : state
        } else Object.assign(form, { state, reason })
        if (state === 'entered') this.entered.add(id)
        else this.entered.delete(id)
        if (state !== 'unknown') Object.assign(form, { left: true, refused: false, foreign })
        if (state !== 'unknown' && form.hamlet) Object.assign(form, { fate, etag })
        if (form.state !== was.state) form.takenBack = was.state === 'returned' && form.state === 'office'
        if (held && !form.heldAt && form.content) {
          const { id: kind, title } = form.content.definition
          const stranded = Boolean(missed) && form.content.photos.length > 0
          Object.assign(form, { kind, title, stranded, heldAt: { province: provinceMs, phone: this.now() } })
          delete form.content.body
          if (!stranded) t.setPictures(id, [])
        }
        if (held && erased) {
          Object.assign(form, { erased, name: '' })
          delete form.content
        }
        const isNews = form.state !== was.state || form.reason !== was.reason || (form.stranded && !was.stranded)
        if (isNews || form.fate !== was.fate) Object.assign(form, { seen: false, seenAt: undefined })
        if (JSON.stringify(form) !== before) {
          this.idlePasses = 0
          t.put(form)
        }
      }
    })
  }

  /** Forgets the answers whose time is over. Only the province's clock deletes anything. @param {number} provinceMs */
  async forgetOld(provinceMs) {
    await this.store.run(async (t) => {
      await t.set({ clocks: { province: provinceMs, phone: this.now() } })
      const all = await t.forms()
      const corrected = new Set(all.map(({ heldAt, corrects }) => heldAt && corrects))
      const erased = new Set(all.filter((form) => form.erased).map(({ id }) => id))
      for (const form of all) {
        if (form.seen && !form.seenAt) t.put(Object.assign(form, { seenAt: provinceMs }))
        const isNeedless = form.heldAt && !form.stranded && (corrected.has(form.id) || erased.has(form.corrects || ''))
        if (!(form.name || form.stranded) || !(isNeedless || isOver(form, provinceMs))) continue
        t.put(emptied(form))
        t.setPictures(form.id, [])
      }
    })
    this.hasTime = true
  }

  /** Pieces shrink while the link breaks, and grow while it holds. @param {Slip} slip @param {string} id @param {Wanted} photo */
  async sendPiece({ key }, id, photo) {
    const picture = await this.store.run((t) => t.picture(id, photo.sha256))
    const [size, from] = [this.piece, photo.offset]
    this.piece = Math.max(smallestPiece, Math.floor(size / 2))
    try {
      const path = `forms/${id}/photos/${photo.sha256}?offset=${from}`
      /** @type {{body: {offset: number}} | undefined} */
      const answer =
        picture && (await this.call(key, path, { method: 'PUT', body: picture.bytes.slice(from, from + size) }))
      if (answer) photo.offset = answer.body.offset
      this.piece = Math.min(largestPiece, size + smallestPiece)
      this.photosWait = false
      this.idlePasses = 0
    } catch (error) {
      const { offset, code } = ownRefusal(error)
      if (offset !== undefined) photo.offset = offset
      this.photosWait = code === 'photos_full'
    }
    const goesOn = picture && photo.offset !== from && photo.offset < picture.bytes.byteLength
    if (!goesOn) this.wanted.set(id, (this.wanted.get(id) || []).slice(1))
    // Photos take minutes, and he should learn meanwhile that the office has a form.
    if (picture && photo.offset === picture.bytes.byteLength) this.done = new Set(['slip'])
    return true
  }
}
