// What the phone keeps, in IndexedDB. Each change is one transaction that reads what it changes, so that two tabs can't
// undo each other's work, and it counts as done only once it is on the disk.

/**
 * @typedef {object} Field
 * @property {string} name
 * @property {string} label
 * @property {string} type text, long, count, number, date, choice or flag
 * @property {boolean} [required]
 * @property {string} [unit]
 * @property {number} [max] The most characters of a text, or the highest count.
 * @property {{code: string, label: string}[]} [choices]
 * @property {string} [group] Fields of one group are folded behind a row of this name.
 * @property {string} [casualty] Whom it counts, if a count above 0 means that he must telephone.
 *
 * @typedef {object} Asking What a request of the commune has beside a form's members. Without fields it is a notice.
 * @property {string} [text]
 * @property {number} [asked_ms]
 * @property {number} [due_ms]
 * @property {string} [hamlet] The code of the hamlet for which he answers. The page adds it.
 *
 * @typedef {{id: string, title: string, hint: string, name_field: string, fields: Field[]} & Asking} Definition
 * @typedef {{commune: string, office: string, hamlet_code: string, hamlet: string, phone: string}} Hamlet
 * @typedef {{questions?: Definition[], more?: number, newsMs?: number}} News The open requests, as of `newsMs`.
 * @typedef {Hamlet & News & {key: string, etag: string, forms: Definition[]}} Slip
 * @typedef {{form: string, hamlet: string, atMs: number, sentAt?: number}} Opening `atMs` is by the province's clock,
 *   or 0 if that is unknown. `sentAt` is the slip's `newsMs` when the province first took it.
 * @typedef {{sha256: string, size: number}} Photo
 * @typedef {{sha256: string, bytes: ArrayBuffer}} Picture
 * @typedef {{name: string, label: string, value: string}} Answer
 * @typedef {{form: string, name: string, written_ms: number, answers: Answer[], photos: Photo[],
 *   hamlet?: string, replaces?: string[]}} Body
 *
 * @typedef {object} Content What is forgotten some time after the office holds the form.
 * @property {Definition} definition As it was when he began, so that a later change of it loses nothing.
 * @property {Record<string, string>} typed
 * @property {Photo[]} photos
 * @property {Body} [body] What is sent. A draft has none, and nor has a form that the office holds.
 * @property {string} [alarm] Why he must telephone, such as "1 người mất tích".
 * @property {string} [replaces] The ID of the form that this draft takes the place of, unless that leaves first.
 * @property {string | undefined} [corrects] The ID of the form that it corrects, which has left.
 * @property {boolean} [wordless] The office has erased the words of its request.
 * @property {number} [earlier] How many photos it inherits from that one.
 *
 * @typedef {object} Form
 * @property {string} id
 * @property {number} order Counts up. The phone's clock orders nothing.
 * @property {number} revision Counts a draft's writes, to notice those of another tab.
 * @property {string} name Empty once the answers have gone.
 * @property {'draft' | 'phone' | 'province' | 'office' | 'entered' | 'returned'} state
 * @property {Content} [content]
 * @property {string} [title] Of its definition, once the office holds it.
 * @property {string} [kind] The ID of that definition. The page of 1.3.0 kept only the title.
 * @property {string | undefined} [corrects] As in its content, once it is saved.
 * @property {string} [hamlet] Only an answer to a request has it, and its `kind`, from its first write.
 * @property {'late' | 'withdrawn' | undefined} [fate] An answer came after the closing, or its request was withdrawn.
 * @property {string} [etag] The slip's, when the province last told an answer's fate.
 * @property {boolean} [left] It may have reached the province, so it can no longer be changed.
 * @property {boolean} [refused] The province has answered that it can't take it.
 * @property {string} [reason] Why the office has returned it.
 * @property {boolean} [takenBack] The office has taken its return back.
 * @property {boolean} [erased] The office has erased it, or restricted its record.
 * @property {boolean} [stranded] It was erased before its photos arrived, so only this phone has them.
 * @property {boolean} [foreign] It is of another hamlet than the present slip.
 * @property {Clocks} [heldAt] When the office held it.
 * @property {boolean} [seen] He has seen its present outcome.
 * @property {number | undefined} [seenAt] The first time that the province has told since then.
 *
 * @typedef {{province: number, phone: number}} Clocks One moment by both clocks.
 *
 * @typedef {object} Settings
 * @property {Slip} [slip]
 * @property {string | undefined} [scanned] The key of a slip that hasn't replaced the present one yet.
 * @property {boolean} [welcomed] He has been shown how to get the icon.
 * @property {Clocks} [clocks] When the province has last told the time.
 * @property {Opening[]} [opened] Those that the office may lack.
 * @property {number} [askedTo] The order of the old form that was asked about last.
 */

/**
 * @template T
 * @param {IDBRequest} request
 * @returns {Promise<T>}
 */
const resultOf = (request) =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(/** @type {IDBRequest<T>} */ (request).result)
    request.onerror = () => reject(request.error || new Error('the storage has failed'))
  })

/** @param {string} id */
const photosOf = (id) => IDBKeyRange.bound([id], [id, []])

/** The reads and writes of one transaction. */
class Transaction {
  /** @param {IDBTransaction} open */
  constructor(open) {
    this.formStore = open.objectStore('forms')
    this.photoStore = open.objectStore('photos')
    this.settingStore = open.objectStore('settings')
  }

  /** Returns all forms and drafts, the oldest first. */
  async forms() {
    /** @type {Form[]} */
    const all = await resultOf(this.formStore.getAll())
    return all.sort((a, b) => a.order - b.order)
  }

  /** @type {(id: string) => Promise<Form | undefined>} */
  form(id) {
    return resultOf(this.formStore.get(id))
  }

  /** @type {(id: string, sha256: string) => Promise<Picture | undefined>} */
  picture(id, sha256) {
    return resultOf(this.photoStore.get([id, sha256]))
  }

  /** @type {(id: string) => Promise<Picture[]>} */
  pictures(id) {
    return resultOf(this.photoStore.getAll(photosOf(id)))
  }

  /** @type {(id: string, pictures: Picture[]) => void} */
  setPictures(id, pictures) {
    this.photoStore.delete(photosOf(id))
    for (const picture of pictures) this.photoStore.put(picture, [id, picture.sha256])
  }

  /** @param {Form} form */
  put(form) {
    this.formStore.put(form)
  }

  /** @param {string} id */
  remove(id) {
    this.formStore.delete(id)
    this.setPictures(id, [])
  }

  /** Removes a form, unless it may have reached the province. Returns whether it is gone. @param {string} id */
  async takeBack(id) {
    const form = await this.form(id)
    if (form && form.left) return false
    this.remove(id)
    return true
  }

  /**
   * Removes the drafts that correct some erased forms, since they have copies of the answers. If he has changed the
   * casualties in one, then only those numbers stay, so that he can still send them.
   * @param {string[]} ids
   */
  async eraseDraftsOf(ids) {
    const all = ids.length > 0 ? await this.forms() : []
    for (const draft of all) {
      const { id, state, content } = draft
      const named = content && [content.replaces, content.corrects]
      if (state !== 'draft' || !content || !named || !ids.some((one) => named.includes(one))) continue
      const old = all.find((form) => form.id === (content.replaces || content.corrects))
      const before = old && old.content ? old.content.typed : {}
      /** @type {Content['typed']} */
      const typed = {}
      for (const { name, casualty } of content.definition.fields) {
        const count = content.typed[name]
        if (casualty && count) typed[name] = count
      }
      this.remove(id)
      if (Object.keys(typed).some((name) => typed[name] !== before[name]))
        this.put({ ...draft, name: content.definition.title, content: { ...content, typed, photos: [] } })
    }
  }

  /** Returns the IDs of the requests whose words are in an answer or a draft, the oldest first. */
  async quotedRequests() {
    const quoting = (await this.forms()).filter(({ hamlet, content }) => hamlet && content && !content.wordless)
    return [...new Set(quoting.map(({ kind = '' }) => kind))]
  }

  /** Removes the words of some requests. What he has typed stays, and can still be sent. @param {string[]} ids */
  async eraseWordsOf(ids) {
    for (const form of await this.forms()) {
      if (!form.content || !ids.includes(form.kind || '')) continue
      const [{ definition, body }, title] = [form.content, 'Câu hỏi của xã']
      for (const field of [...definition.fields, ...(body ? body.answers : [])]) field.label = `Câu ${field.name}`
      Object.assign(definition, { title, text: '' })
      if (body) body.name = title
      this.put({ ...form, name: title, title, content: { ...form.content, wordless: true } })
    }
  }

  /** Notes that he has seen the outcome of some forms. @param {string[]} ids */
  async see(ids) {
    for (const form of await this.forms()) if (ids.includes(form.id)) this.put({ ...form, seen: true })
  }

  /** @param {Opening} opening */
  async noteOpened(opening) {
    const { opened = [] } = await this.settings()
    if (!opened.some(({ form, hamlet }) => form === opening.form && hamlet === opening.hamlet))
      await this.set({ opened: [...opened, opening] })
  }

  async settings() {
    /** @type {Settings | undefined} */
    const stored = await resultOf(this.settingStore.get(0))
    return stored || {}
  }

  /** @param {Settings} change */
  async set(change) {
    this.settingStore.put({ ...(await this.settings()), ...change }, 0)
  }
}

export class Store {
  /** @param {IDBFactory} factory */
  constructor(factory) {
    this.factory = factory
  }

  /**
   * Runs `work` in one transaction, and resolves when that is on the disk. `work` may wait only for the transaction.
   * It opens the database each time, because phones close the connections of a page in the background.
   * @template T
   * @param {(t: Transaction) => T | Promise<T>} work
   * @returns {Promise<T>}
   */
  async run(work) {
    const opening = this.factory.open('thon', 1)
    opening.onupgradeneeded = () => {
      opening.result.createObjectStore('forms', { keyPath: 'id' })
      opening.result.createObjectStore('photos')
      opening.result.createObjectStore('settings')
    }
    /** @type {IDBDatabase} */
    const database = await resultOf(opening)
    const open = database.transaction(['forms', 'photos', 'settings'], 'readwrite', { durability: 'strict' })
    database.close() // It closes when the transaction has ended.
    /** @type {Promise<void>} */
    const committed = new Promise((resolve, reject) => {
      open.oncomplete = () => resolve()
      open.onabort = () => reject(open.error || new Error('the save was cancelled'))
    })
    const working = Promise.resolve(new Transaction(open)).then(work)
    const undone = working.catch(() => open.error || open.abort())
    return (await Promise.all([working, committed, undone]))[0]
  }
}

/** @param {Uint8Array} bytes */
export const hex = (bytes) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')

/** Returns today's definition of a form, if the slip offers it. @param {Form} form @param {Definition[]} offered */
const definitionOf = ({ content, kind = content && content.definition.id, title }, offered) =>
  offered.find((one) => (kind ? one.id === kind : one.title === title))

/** Reports whether he can write a form again. @param {Form} form @param {Definition[]} offered */
export const isCorrectable = (form, offered) =>
  !form.erased && !form.foreign && Boolean(form.content || definitionOf(form, offered))

/** Adds the questions that a form has gained since he began. @param {Definition} old @param {Definition} today */
function withNewFields(old, today) {
  const fields = old.fields.slice()
  today.fields.forEach((field, i) => fields.some(({ name }) => name === field.name) || fields.splice(i, 0, field))
  return { ...old, fields }
}

/** The province takes no more. */
const mostReplaced = 100

/** One tab's copy of a form that is being written. */
export class Draft {
  /**
   * @param {Store} store
   * @param {() => string} newId
   * @param {Definition} definition
   */
  constructor(store, newId, definition) {
    this.store = store
    this.newId = newId
    this.id = newId()
    this.revision = 0
    /** @type {Content} */
    this.content = { definition, typed: {}, photos: [] }
    /** @type {Picture[]} */
    this.pictures = []
    /** @type {Promise<unknown>} */
    this.writing = Promise.resolve()
  }

  /**
   * Continues a stored draft, or begins the correction of a saved form. That form stays as it is, and can still be
   * sent, until the correction is saved.
   * @param {Store} store
   * @param {() => string} newId
   * @param {string} chosen
   * @param {Definition[]} offered
   */
  static open(store, newId, chosen, offered) {
    return store.run(async (t) => {
      const all = await t.forms()
      const begun = all.find(
        ({ state, content }) => state === 'draft' && content && (content.replaces || content.corrects) === chosen,
      )
      const form = begun || all.find(({ id }) => id === chosen)
      if (!form || !isCorrectable(form, offered)) return undefined
      const [{ id, content }, today] = [form, definitionOf(form, offered)]
      const definition = content ? withNewFields(content.definition, today || content.definition) : today
      if (!definition) return undefined
      const draft = new Draft(store, newId, definition)
      if (!form.left) draft.pictures = await t.pictures(id)
      if (form.state === 'draft')
        return Object.assign(draft, { id, revision: form.revision, content: { ...content, definition } })
      const { typed, photos, earlier = 0 } = content || draft.content
      if (!form.left)
        return Object.assign(draft, {
          content: { definition, typed, photos, earlier, replaces: id, corrects: form.corrects },
        })
      // A correction may not be silent about casualties that the old form had, or may have had.
      const hadCounts = !content || definition.fields.some(({ name, casualty }) => casualty && typed[name])
      const fields = definition.fields.map((field) =>
        field.casualty && hadCounts ? { ...field, required: true } : field,
      )
      draft.content = {
        definition: { ...definition, fields },
        typed,
        photos: [],
        corrects: id,
        earlier: earlier + photos.length,
      }
      return draft
    })
  }

  /** Returns the name or the kind of danger that the form is about. */
  name() {
    const { definition, typed } = this.content
    const field = definition.fields.find(({ name }) => name === definition.name_field)
    const text = (typed[definition.name_field] || '').trim()
    const choice = ((field && field.choices) || []).find(({ code }) => code === text)
    return choice ? choice.label : text || definition.title
  }

  /**
   * Stores the draft as it is now. With `finished`, it becomes a form that waits to be sent.
   * @param {{answers: Answer[], written_ms: number, alarm: string}} [finished]
   */
  write(finished) {
    const written = this.writing.then(async () => {
      const form = await this.store.run((t) => this.writeIn(t, finished))
      Object.assign(this, { id: form.id, revision: form.revision })
    })
    this.writing = written.catch(() => undefined) // The caller gets the error, and the next write is still tried.
    return written
  }

  /**
   * @param {Transaction} t
   * @param {Parameters<Draft['write']>[0]} finished
   */
  async writeIn(t, finished) {
    const all = await t.forms()
    const stored = all.find(({ id }) => id === this.id)
    const photos = this.pictures.map(({ sha256, bytes }) => ({ sha256, size: bytes.byteLength }))
    const content = { ...this.content, photos }
    const has = (/** @type {'typed' | 'photos'} */ part) =>
      stored && stored.content && JSON.stringify(stored.content[part]) === JSON.stringify(content[part])
    const isSaved = stored && stored.state !== 'draft'
    if (isSaved && has('typed') && has('photos')) return stored
    // If another tab has changed or saved it, both versions are kept.
    const id = isSaved || (stored && stored.revision !== this.revision) ? this.newId() : this.id
    const order = Math.max(0, ...all.map((form) => form.order)) + 1
    /** @type {Form} */
    const form = { id, order, revision: this.revision + 1, name: this.name(), state: 'draft', content }
    const { id: kind, hamlet } = content.definition
    if (hamlet) Object.assign(form, { kind, hamlet })
    if (id !== this.id || !has('photos')) t.setPictures(id, this.pictures)
    if (finished) {
      const { answers, written_ms, alarm } = finished
      let { corrects } = content
      if (content.replaces && !(await t.takeBack(content.replaces))) corrects = content.replaces
      // Another tab may have corrected the same form, and two corrections must not stand side by side.
      for (const other of all)
        if (corrects && other.corrects === corrects && (await t.form(other.id))) corrects = other.id
      /** @type {Body} */
      const body = { form: kind, name: form.name, written_ms, answers, photos }
      if (hamlet) {
        // A hamlet counts once, so an answer replaces all earlier ones, whichever of them arrive.
        const earlier = (await t.forms()).filter((other) => other.kind === kind && other.state !== 'draft')
        Object.assign(body, { hamlet, replaces: earlier.slice(-mostReplaced).map((other) => other.id) })
        for (const other of earlier) if (other.hamlet === hamlet) corrects = other.id
      }
      Object.assign(form, { state: 'phone', corrects, content: { ...content, body, alarm } })
    }
    t.put(form)
    return form
  }

  /** Deletes the draft, and the form that it replaces. Returns false if that has left meanwhile. */
  async discard() {
    await this.writing
    return this.store.run(async (t) => {
      const stored = await t.form(this.id)
      if (stored && stored.state === 'draft') t.remove(this.id)
      return !this.content.replaces || t.takeBack(this.content.replaces)
    })
  }
}
