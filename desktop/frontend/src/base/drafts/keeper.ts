// Holds what is typed into one open form, and copies it to the node. Forms use it through useKeptDraft.
import type { Api } from '../api/client'
import { canOutlivePage, type DraftRequest, type KeptDraft } from '../api/drafts'
import { asProblem } from '../api/problem'
import { claimDraft, newDraftKey, pickDraft } from './choice'
import { redrawForm } from './ownText'

/** It isn't put off by each key, so whoever types on and on has her draft kept too. */
const pauseMs = 1_000

export type DraftOptions<T> = {
  /** Names the form. It has the id of the record that the form is about, by which an erasure finds the draft. */
  name: string
  /** How the first page lists the draft. */
  title: string | ((typed: T) => string)
  /** The register that the form writes to. The node encrypts the draft if that can have restricted records. */
  register?: string
  /** The form's page, if it may not be the open one. */
  address?: string
  /** By default, whatever differs from the first value is kept. */
  worthKeeping?: (typed: T) => boolean
  /** The first value is unsaved typing from elsewhere. It is kept at once, and no earlier draft replaces it. */
  begun?: boolean
  /** Which of the form's earlier drafts it may continue. By default, any. */
  continues?: (kept: Partial<T>) => boolean
}

export type DraftState<T> = {
  typed: T
  /** The node has been asked for an earlier draft. */
  ready: boolean
  /** The form has something that is worth keeping. */
  changed: boolean
  /** The node has all of it. */
  kept: boolean
  /** When the draft that the form continues was kept; null if it began empty. */
  restoredMs: number | null
  /** An earlier draft that wasn't restored, because she had begun to type and her next keys would have changed it. */
  earlier?: { atMs: number; open: () => Promise<void> } | undefined
  /** Why the node doesn't have it. */
  error: unknown
}

/** A failure that passes by itself, unlike a refusal, which only other typing can change. */
const passes = (error: unknown) =>
  ['unreachable', 'unauthenticated', 'unavailable', 'read_only'].includes(asProblem(error).code)

const blank = { changed: false, kept: false, restoredMs: null, error: null }

export class Keeper<T extends object | string> {
  state: DraftState<T>
  private options: DraftOptions<T>
  private readonly api: Api
  private readonly first: T
  private readonly name: string
  private readonly listeners = new Set<() => void>()
  private address = ''
  private isOpen = false
  private timer: ReturnType<typeof setTimeout> | undefined
  /** Counts the changes, so that a late answer or request can be told from the last. */
  private revision = 0
  private unsent = false
  private parking = false
  /** This form's own draft, from its first write on. */
  private key: string | undefined
  private continued: DraftRequest['replaces']
  private claims: (() => void)[] = []

  constructor(api: Api, first: T, options: DraftOptions<T>) {
    this.api = api
    this.first = first
    this.options = options
    this.name = options.name.replaceAll(/[~/]/g, '.').slice(0, 180)
    this.state = { ...blank, typed: first, ready: options.begun === true }
  }

  subscribe = (listener: () => void) => {
    this.listeners.add(listener)
    return () => void this.listeners.delete(listener)
  }

  follow(options: DraftOptions<T>): void {
    this.options = options
  }

  async open(): Promise<void> {
    this.isOpen = true
    if (this.options.begun === true) {
      await Promise.resolve() // The page may still be settling its address.
      return this.type(this.state.typed)
    }
    await this.restore()
  }

  private async restore(): Promise<void> {
    const drafts = await this.api.drafts().catch(() => []) // She can type all the same, and the drafts stay.
    const fitting = drafts.filter(({ form }) => this.options.continues?.(form as Partial<T>) ?? true)
    const found = await pickDraft(this.name, fitting)
    if (found === undefined || !this.isOpen) return this.update({ ready: true })
    if (this.revision === 0) return this.resume(found)
    const open = async () => {
      if (this.parking) return
      if (!this.state.changed || (await this.park())) this.resume(found)
    }
    this.update({ ready: true, earlier: { atMs: found.at_ms, open } })
  }

  private resume(found: KeptDraft): void {
    this.continued = { key: found.key, revision: found.revision }
    this.claims.push(claimDraft(found.key))
    const first: object | string = this.first
    const typed = (typeof first === 'string' ? found.form.text : { ...first, ...found.form }) as T
    this.update({ typed, ready: true, changed: true, kept: true, restoredMs: found.at_ms, earlier: undefined })
  }

  /** Resolves to whether the form leaves new typing behind as a draft. */
  async close(): Promise<boolean> {
    this.isOpen = false
    const sending = this.send()
    this.release()
    await sending
    return this.key !== undefined && this.state.error === null
  }

  type = (next: T | ((last: T) => T)): void => {
    const typed = typeof next === 'function' ? (next as (last: T) => T)(this.state.typed) : next
    const changed = this.options.worthKeeping?.(typed) ?? JSON.stringify(typed) !== JSON.stringify(this.first)
    if (!changed) return this.drop(typed)
    this.revision++
    this.unsent = true
    this.address = location.pathname + location.search // When the form is left, it is already another.
    this.update({ typed, changed, kept: false })
    this.sendSoon()
  }

  /** Sends what the node doesn't have yet. A failure is noted in the state. */
  send = async (): Promise<void> => {
    clearTimeout(this.timer)
    this.timer = undefined
    if (!this.unsent) return
    this.unsent = false
    const { revision } = this
    try {
      const request = this.request()
      await this.api.keepForm(request)
      if (request.key === this.key) this.continued = undefined // It is gone, or else another window's.
      if (revision === this.revision) this.update({ kept: true, error: null })
    } catch (error) {
      if (revision !== this.revision) return
      this.unsent = true
      this.update({ error })
      if (passes(error)) this.sendSoon()
    }
  }

  /** Whether closing the window now might cut off a request with the last keys. */
  needsTime = () => this.state.changed && !this.state.kept && !canOutlivePage([this.state.typed])

  /** Sets the draft aside and empties the form. Resolves to false, and changes nothing, if the node didn't take it. */
  park = async (): Promise<boolean> => {
    this.parking = true
    this.type(this.state.typed)
    await this.send()
    this.parking = false
    if (!this.state.kept) return false
    this.forget(this.first)
    return true
  }

  /** Removes the draft, and empties the form. */
  discard = (): void => this.drop(this.first)

  /** Removes the draft of a form that was saved, and leaves the form as it is until it closes. */
  saved = (): void => this.drop(this.state.typed)

  private request(): DraftRequest {
    if (this.key === undefined) {
      this.key = newDraftKey(this.name)
      if (this.isOpen) this.claims.push(claimDraft(this.key))
    }
    const { typed } = this.state
    const { title, register, address = this.address } = this.options
    return {
      key: this.key,
      revision: this.revision,
      title: (typeof title === 'string' ? title : title(typed)).slice(0, 300),
      address,
      parked: this.parking,
      form: typeof typed === 'string' ? { text: typed } : typed,
      ...(register === undefined ? {} : { register }),
      ...(this.continued === undefined ? {} : { replaces: this.continued }),
    }
  }

  private sendSoon(): void {
    if (this.isOpen) this.timer ??= setTimeout(() => void this.send(), pauseMs)
  }

  private drop(typed: T): void {
    const own = this.key === undefined ? undefined : { key: this.key, revision: this.revision }
    for (const draft of [own, this.continued].filter((one) => one !== undefined)) {
      this.api.dropForm(draft).catch(() => undefined) // It stays listed on the first page, where she can discard it.
    }
    this.forget(typed)
  }

  private forget(typed: T): void {
    this.release()
    this.revision++
    this.key = this.continued = undefined
    this.unsent = false
    this.update({ ...blank, typed })
  }

  private release(): void {
    this.claims.splice(0).forEach((release) => release())
  }

  private update(change: Partial<DraftState<T>>): void {
    this.state = { ...this.state, ...change }
    this.listeners.forEach(redrawForm)
  }
}
