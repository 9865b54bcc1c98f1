// A phone without its screens, and a province that speaks its protocol over a link that a test can break. The page is
// in node/server/citizens/phone/page. e2e/scenes/hamlet.mjs plays it against the real province.
import { IDBFactory, IDBKeyRange } from 'fake-indexeddb'
import { vi } from 'vitest'
import { readAnswers } from '../../../../../../node/server/citizens/phone/page/answers.js'
import { Sender, type Status } from '../../../../../../node/server/citizens/phone/page/sender.js'
import { Draft, Store, type Body, type Definition } from '../../../../../../node/server/citizens/phone/page/store.js'

export const dayMs = 86_400_000

export const damage: Definition = {
  id: 'damage',
  title: 'Thiệt hại do thiên tai',
  hint: 'Mỗi hộ một phiếu',
  name_field: 'ChuHo',
  fields: [
    { name: 'ChuHo', label: 'Chủ hộ', type: 'text', required: true },
    { name: 'MatTich', label: 'Người mất tích', type: 'count', casualty: 'người mất tích' },
    { name: 'Lua', label: 'Lúa', type: 'number', unit: 'ha', group: 'Lúa, hoa màu, vật nuôi' },
  ],
}

/** The damage form with its day and all three counts. */
export const fullDamage: Definition = {
  ...damage,
  fields: [
    { name: 'ChuHo', label: 'Chủ hộ', type: 'text', required: true },
    { name: 'Ngay', label: 'Ngày xảy ra', type: 'date', required: true },
    { name: 'Chet', label: 'Người chết', type: 'count', casualty: 'người chết' },
    { name: 'MatTich', label: 'Người mất tích', type: 'count', casualty: 'người mất tích' },
    { name: 'BiThuong', label: 'Người bị thương', type: 'count', casualty: 'người bị thương' },
  ],
}

export const cattle: Definition = {
  id: 'question:1',
  title: 'Gia súc chết rét',
  text: 'Đếm <b>trâu</b>, bò.',
  hint: '',
  name_field: '',
  asked_ms: Date.UTC(2027, 0, 4, 0, 15),
  due_ms: Date.UTC(2027, 0, 5, 10),
  fields: [
    { name: '1', label: 'Trâu chết', type: 'number', unit: 'con' },
    { name: '2', label: 'Bò chết', type: 'number', unit: 'con' },
  ],
}

type Received = Omit<Status, 'id'> & { body: Body; corrects: string | undefined; photos: Record<string, number[]> }

const answer = (status: number, body: unknown, headers = {}) => new Response(JSON.stringify(body), { status, headers })

export class Province {
  nowMs = Date.UTC(2027, 0, 5)
  forms = new Map<string, Received>()
  /** Each slip's hamlet, or 'withdrawn'. */
  slips: Record<string, string> = { first: 'A' }
  definitions = [damage]
  questions: Definition[] = []
  more = 0
  /** The requests whose words the office has erased. */
  erased: string[] = []
  /** Up to when it has heard from the office. */
  newsMs = this.nowMs
  /** It answers as a member of 1.3.0 does. */
  isOld = false
  openings: string[] = []
  /** The requests that have arrived: 'slip', 'status', 'openings', 'text NAME' or 'photo NAME'. */
  log: string[] = []
  /** Lets a test lose a request or its answer, or answer in the province's place. */
  link: (path: string) => 'request lost' | 'answer lost' | Response | undefined = () => undefined

  fetch = async (path: string, request: RequestInit) => {
    const fault = await Promise.resolve(this.link(path))
    if (fault instanceof Response) return fault
    const response = fault === 'request lost' ? undefined : this.serve(path, request)
    if (fault !== undefined || response === undefined) throw new TypeError('Failed to fetch')
    return response
  }

  /** Has the next requests whose path has `part` refused. */
  refuse(part: string, status: number, error: string, headers = {}) {
    this.link = (path) => (path.includes(part) ? answer(status, { error }, headers) : undefined)
  }

  settle(state: Status['state'], held: boolean, more: Partial<Status> = {}) {
    for (const form of this.forms.values()) Object.assign(form, { state, held }, more)
  }

  private serve(path: string, { headers, body }: RequestInit) {
    const hamlet = this.slips[new Headers(headers).get('X-Slip') ?? '']
    if (hamlet === undefined) return answer(401, { error: 'unknown_slip' })
    if (hamlet === 'withdrawn') return answer(410, { error: 'withdrawn' })
    const [kind = '', id = '', part, last, offset] = path.split(/\/|\?offset=/)
    if (kind !== 'forms') this.log.push(kind)
    if (kind === 'slip') return this.describe(hamlet, new Headers(headers).get('If-None-Match'))
    if (this.isOld && (kind === 'openings' || part === 'corrects')) return new Response('', { status: 405 })
    if (kind === 'openings') return answer(200, { count: this.openings.push(`${hamlet} ${id}`) })
    if (part === 'photos') return this.takePiece(id, last ?? '', Number(offset), body as ArrayBuffer)
    const sent = JSON.parse(body as string) as Body & { ids: string[]; requests?: string[] }
    if (kind === 'status') {
      const erased = this.isOld ? undefined : sent.requests?.filter((one) => this.erased.includes(one))
      return answer(200, { now_ms: this.nowMs, forms: sent.ids.map((id) => this.status(id)), erased })
    }
    if (this.isOld && sent.form.startsWith('question:')) return answer(400, { error: 'invalid' })
    this.log.push(`text ${sent.name}`)
    if (!this.forms.has(id))
      this.forms.set(id, { body: sent, corrects: last, state: 'province', held: false, photos: {} })
    return answer(200, this.status(id))
  }

  private describe(hamlet: string, known: string | null) {
    const news = this.isOld ? {} : { questions: this.questions, more: this.more }
    const slip = { commune: '1', office: 'UBND xã Mẫu', hamlet_code: hamlet, hamlet, forms: this.definitions, ...news }
    const ETag = encodeURIComponent(JSON.stringify(slip))
    const headers = { ETag, ...(this.isOld ? {} : { 'X-News': String(this.newsMs) }) }
    return known === ETag ? new Response(null, { status: 304, headers }) : answer(200, slip, headers)
  }

  private takePiece(id: string, sha256: string, offset: number, piece: ArrayBuffer) {
    const form = this.forms.get(id)
    if (form === undefined) return answer(400, { error: 'invalid' })
    this.log.push(`photo ${form.body.name}`)
    const bytes = (form.photos[sha256] ??= [])
    if (offset !== bytes.length) return answer(409, { offset: bytes.length })
    bytes.push(...new Uint8Array(piece))
    return answer(200, { offset: bytes.length })
  }

  private status(id: string): Status {
    const form = this.forms.get(id)
    if (form === undefined || (this.isOld && form.body.hamlet !== undefined))
      return { id, state: 'unknown', held: false, wanted: [] }
    const wanted = form.body.photos
      .map(({ sha256, size }) => ({ sha256, size, offset: form.photos[sha256]?.length ?? 0 }))
      .filter(({ size, offset }) => offset < size)
    const { body: _body, photos: _photos, corrects: _corrects, ...status } = form
    return { ...status, id, wanted, reason: form.state === 'returned' ? 'trùng phiếu' : '' }
  }
}

export const photo = (size: number) => ({
  sha256: `photo-${size}`,
  bytes: Uint8Array.from({ length: size }, (_, i) => i % 251).buffer,
})

/** Returns a phone that has made its first visit. */
export async function openPhone() {
  vi.stubGlobal('IDBKeyRange', IDBKeyRange)
  const database = new IDBFactory()
  const [province, store, clock] = [new Province(), new Store(database), { ms: Date.UTC(2027, 0, 5) }]
  let ids = 1000
  const newId = () => String(ids--) // Later forms have smaller IDs, so no order follows from them.
  const newTab = () => new Sender(store, province.fetch, () => clock.ms)
  const sender = newTab()
  const phone = {
    province,
    database,
    store,
    clock,
    sender,
    newId,
    newTab,
    send: () => sender.run(() => undefined),
    scan: (scanned: string) => store.run((t) => t.set({ scanned })),
    forms: () => store.run((t) => t.forms()),
    states: async () => (await phone.forms()).map(({ name, state }) => `${name}: ${state}`),
    begin: (typed: Record<string, string>, pictures: Draft['pictures'] = []) => {
      const draft = Object.assign(new Draft(store, newId, damage), { pictures })
      Object.assign(draft.content.typed, typed)
      return draft
    },
    reopen: async (id: string) => {
      const draft = await Draft.open(store, newId, id, province.definitions)
      if (draft === undefined) throw new Error(`form ${id} can't be opened`)
      return draft
    },
    finish: (draft: Draft) => draft.write({ ...readAnswers(draft.content), written_ms: clock.ms }),
    save: async (typed: Record<string, string>, pictures: Draft['pictures'] = []) => {
      const draft = phone.begin(typed, pictures)
      await phone.finish(draft)
      return draft.id
    },
  }
  await phone.scan('first')
  await phone.send()
  province.log = []
  return phone
}
